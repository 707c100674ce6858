/** Owns the store of a folder with hardly any patience for its database, and rebuilds the graph until that ends the process. */
import { writeSync } from "node:fs";
import { openStore } from "../../graph/store.ts";
import { exitOnHang } from "../../worker/process/exit-on-hang.ts";
import { deviceRecord } from "./graph-bodies.ts";

const folder = process.argv[2];
if (folder === undefined) throw new Error("usage: graph-hang-program FOLDER");
const patient = await openStore({ dataFolder: folder });
await patient.putDevice({ device: deviceRecord("d1"), actor: "t", key: "add" });
await patient.close();
process.stdout.write("acknowledged d1\n");
const hangWatch = exitOnHang((message) => writeSync(2, message), 10);
for (let round = 0; round < 1000; round += 1) {
  const store = await openStore({ dataFolder: folder, hangWatch });
  await store.rebuild();
  await store.close();
}
