/** Reads a device's configuration into a typed tree and prints a WorkReport. Connecting is not timed. */
import { readFileSync } from "node:fs";
import type { Children } from "../../model/tree.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { canReadConfig } from "../../providers/read.ts";
import { valueOf } from "../../test/support/results.ts";
import { createRegistry } from "../../worker/providers.ts";
import { startClock } from "../clock.ts";
import type { Sample } from "../figure.ts";
import type { WorkReport } from "../measure.ts";
import { benchModules } from "../model/modules.ts";
import type { ReadTask } from "./clients.ts";
import { forgetReplies, forgetRuns } from "../../providers/transport/reply-cache.ts";

function countLeafs(children: Children): number {
  let count = 0;
  for (const node of children.values()) {
    count += ("keys" in node ? node.keys.length : 0) + ("children" in node ? countLeafs(node.children) : 1);
  }
  return count;
}

const { provider: name, endpoint, username, password, reads } = JSON.parse(process.argv[2]!) as ReadTask;
const sources = benchModules.map((file) => ({ name: file, text: readFileSync(file, "utf8") }));
const schema = valueOf(compileYang(sources, { implement: "all", features: "all" }));
const provider = createRegistry().get(name);
const connection = await provider.connect({
  endpoint,
  credentials: { username, proof: { kind: "password", password } },
  profile: { ...provider.profiles[0], timeouts: { read: 600 } },
  signal: new AbortController().signal,
  deadline: performance.now() + 600_000,
});
if (!canReadConfig(connection)) throw new Error(`${name} cannot read`);

const samples: Sample[] = [];
let facts: WorkReport["facts"] | undefined;
const memoryBefore = process.memoryUsage.rss();
while (samples.length < reads) {
  forgetReplies();
  forgetRuns();
  const stop = startClock();
  const { tree } = await connection.readConfig(schema);
  samples.push(stop());
  facts ??= { extraBytes: process.resourceUsage().maxRSS * 1024 - memoryBefore, leafs: countLeafs(tree.roots) };
}
await connection.close();
process.stdout.write(`${JSON.stringify({ samples, facts })}\n`);
