// Compiles and bundles when sources have changed: `npm run build`, and `prepare` at the end of `npm ci`.
import { existsSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { SetupError, buildPackage, root, runCommand } from "./lib/setup.mjs";

/** For a git URL, npm links its temporary clone into the global prefix and then deletes the clone (npm/cli#3692). */
function isLinkedTemporaryClone() {
  const installed = join(process.env.npm_config_global_prefix ?? "", "lib", "node_modules", "tenure");
  return /\/tmp\/git-clone[^/]*$/.test(root) && existsSync(installed) && realpathSync(installed) === root;
}

await runCommand(async () => {
  if (isLinkedTemporaryClone())
    throw new SetupError("To install Tenure from a git URL, run: npm install --global --install-links git+URL");
  await buildPackage();
  return 0;
});
