/** Records `files.tar.gz` on a real router: `node --import tsx test/compat/frr/record.ts BUILT-CHECKOUT`. */
import { rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { PORTS, packFixture, temporaryFolder, writeSecretKey } from "../fixture.ts";
import { Installation } from "../installation.ts";
import { runSteps } from "../steps.ts";
import { ARCHIVE, IMPORTED, accessTo, startRouter, writeServices } from "./lab.ts";

const STEPS = [
  `device add r1 --provider cli --address 127.0.0.1:${PORTS.r1} --credentials env:ROUTER --accept-new-host-key`,
  "import r1",
  "service put tuning.yaml --allow-unmatched-lines",
  "plan approve $PLAN --digest $DIGEST",
  "service put unchanged.yaml --allow-unmatched-lines --title unchanged",
  "service put corrected.yaml --allow-unmatched-lines --title corrected",
  "backup backup",
];

const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error("usage: record.ts BUILT-CHECKOUT");
const folder = temporaryFolder();
const tenure = new Installation(resolve(checkout), join(folder, "data"));
const router = await startRouter(IMPORTED);
process.chdir(folder);
try {
  writeSecretKey("data");
  writeServices(".");
  const stop = await tenure.up(accessTo(router));
  const failed = (await runSteps(tenure, STEPS).finally(stop)).find(({ code }) => code !== 0);
  if (failed !== undefined) throw new Error(JSON.stringify(failed));
  packFixture(folder, ARCHIVE);
} finally {
  await router.stop();
  rmSync(folder, { recursive: true, force: true });
}
