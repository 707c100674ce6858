// Compiles and bundles when sources have changed: `npm run build`, and `prepare` at the end of `npm ci`.
import { buildPackage, runCommand } from "./lib/setup.mjs";

await runCommand(async () => {
  await buildPackage();
  return 0;
});
