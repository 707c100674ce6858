// node scripts/set-up.mjs [--folder DIR] PART..: prepares the parts that scripts/lib/setup.mjs lists. For programs that need
// them and are no scripts themselves: they start this one by its path. DIR holds `.venv`, if not Tenure's own folder.
import { resolve } from "node:path";
import { SetupError, root, runCommand, setUp } from "./lib/setup.mjs";

await runCommand(async () => {
  const args = process.argv.slice(2);
  const [folder, ...parts] = args[0] === "--folder" ? args.slice(1) : [root, ...args];
  if (parts.length === 0) throw new SetupError("Usage: node scripts/set-up.mjs [--folder DIR] PART..");
  await setUp(parts, resolve(folder));
  return 0;
});
