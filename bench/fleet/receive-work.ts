/** Usage: receive-work.ts TASK_JSON. Receives and hashes a device's running configuration without parsing it, and prints a `WorkReport`. */
import { compileYang } from "../../model/yang/compile-yang.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import { canReadConfig } from "../../providers/read.ts";
import { createRegistry } from "../../worker/providers.ts";
import { startClock } from "../clock.ts";
import type { Sample } from "../figure.ts";
import type { ReadTask } from "../protocols/clients.ts";
import { MODELS } from "./models.ts";

const ROUNDS = 5;

const { endpoint, username, password, reads } = JSON.parse(process.argv[2] ?? "") as ReadTask;
const schema = must("modules", compileYang(MODELS.plain.modules, { implement: "all", features: "all" }));
const provider = createRegistry().get("netconf");
const connection = await provider.connect({
  endpoint,
  credentials: { username, proof: { kind: "password", password } },
  profile: provider.profiles[0],
  signal: new AbortController().signal,
  deadline: performance.now() + 600_000,
});
if (!canReadConfig(connection)) throw new Error("NETCONF cannot read");

const known = (await connection.readConfig(schema)).reply?.digest ?? "";
const samples: Sample[] = [];
while (samples.length < ROUNDS) {
  const stop = startClock();
  for (let read = 0; read < reads; read += 1)
    if ((await connection.readChangedConfig?.(schema, known)) !== undefined) throw new Error("the reply was parsed");
  samples.push(stop());
}
await connection.close();
process.stdout.write(`${JSON.stringify({ samples, facts: {} })}\n`);
