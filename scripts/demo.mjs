// `npm run demo`: prepares the clone, then shows the main job on simulated devices. `-- --yes` answers every question,
// `-- --keep` leaves the data folder.
import { join } from "node:path";
import { run } from "./lib/run.mjs";
import { root, runCommand, setUp } from "./lib/setup.mjs";

await runCommand(async () => {
  await setUp(["packages", "build"]);
  return (await run(process.execPath, [join(root, "dist", "client", "demo", "main.js"), ...process.argv.slice(2)]))
    .code;
});
