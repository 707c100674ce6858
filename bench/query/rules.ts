/** What 50 compliance rules add to the server's steps of a one-leaf plan. Device sessions and Temporal are left out. */
import { join } from "node:path";
import { canonicalJson } from "../../graph/canonical-json.ts";
import { proposalSteps } from "../../server/delivery/changes/proposals.ts";
import { commitBody } from "../../server/delivery/transactions/revisions.ts";
import { type ServerContext, serverContext } from "../../server/inventory/server-context.ts";
import { createRegistry } from "../../worker/providers.ts";
import { startClock } from "../clock.ts";
import { type BenchOptions, type Figure, type Sample, comparedFigure } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { deviceName, deviceRecord, interfaceName } from "../graph/network.ts";
import { openBenchStore } from "../graph/writes.ts";
import { importFleet } from "./openconfig-fleet.ts";

const RULES = 50;
const SEVERAL = 10;
const PORT = "/interfaces/interface";
/** The change concerns half of them. */
const CHECKS = [
  { path: `${PORT}/config/mtu`, condition: "value >= 1280" },
  { path: PORT, where: "value.config.enabled == 'true'", condition: "value.config.mtu >= 1500" },
  { path: `${PORT}[name=${interfaceName(0)}]/config/mtu`, condition: "value >= 1500" },
  { resource: "Interface", condition: "value.mtu >= 1280" },
  { resource: "Interface", unique: true, uniqueBy: "(value.ipv4 + value.ipv6).map(each, cidrAddress(each))" },
  { resource: "BGPPeer", condition: "size(value.withoutPolicy) == 0" },
  { resource: "DNS", required: true },
  { path: `${PORT}/config/description`, condition: "value.startsWith('customer')" },
  { path: `${PORT}/config/enabled`, condition: "value == 'true'", required: true },
  { path: `${PORT}/subinterfaces/subinterface/ipv4/addresses/address/ip`, unique: true },
];

export function ruleFigures({ devices = 1000, leafs, runs }: BenchOptions): Promise<readonly Figure[]> {
  return withFolder(async (folder) => {
    const store = await openBenchStore(join(folder, "data"));
    try {
      await importFleet(store, devices, leafs);
      const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
      const sizes = [...new Set([1, Math.min(SEVERAL, devices)])];
      const without: Sample[] = [];
      for (const size of sizes) without.push(await medianPlan(context, size, runs));
      const rules = Array.from({ length: RULES }, (_, index) => ({
        ...{ kind: "compliance", name: `rule-${String(index)}`, devices: "*" },
        ...CHECKS[index % CHECKS.length],
      }));
      await record(context, rules, 0);
      const figures: Figure[] = [];
      for (const [index, peer] of without.entries()) {
        const size = sizes[index] ?? 1;
        const name = `one leaf on ${String(size)} of ${String(devices)} devices: ${String(RULES)} rules against none`;
        const note = "compile, goals and commit with its second check; the server only";
        figures.push(comparedFigure({ name, ours: await medianPlan(context, size, runs), peer, atMost: 1.2, note }));
      }
      return figures;
    } finally {
      await store.close();
    }
  });
}

/** The first plans fill the caches and do not count. */
async function medianPlan(context: ServerContext, size: number, runs: number): Promise<Sample> {
  const targets = Array.from({ length: size }, (_, index) => deviceName(index + 1));
  const name = `mtu-${String(size)}`;
  const samples: Sample[] = [];
  for (let run = -2; run < runs; run += 1) {
    const value = 2000 + (await context.store.currentRevision());
    const rules = [{ path: `${PORT}[name=${interfaceName(size - 1)}]/config/mtu`, value }];
    const definition = { kind: "definition", name, version: "1", rules };
    const stop = startClock();
    await record(context, [definition, { kind: "service", name, definition: name, targets }], size);
    if (run >= 0) samples.push(stop());
  }
  return samples.sort((a, b) => a.cpu - b.cpu)[samples.length >> 1] ?? { cpu: NaN, wall: NaN };
}

async function record(context: ServerContext, documents: readonly object[], devices: number): Promise<void> {
  const steps = proposalSteps(context);
  const files = [{ name: "bench.yaml", text: documents.map((each) => JSON.stringify(each)).join("\n---\n") }];
  const document = await context.store.documents.put(canonicalJson({ format: "tenure-submission/1", files }));
  const request = { submissionId: document, submission: { kind: "put", document }, actor: "bench" } as const;
  const { proposal, body } = await steps.compileProposal(request);
  for (let number = 1; number <= devices; number += 1)
    await steps.planTarget({ device: deviceRecord(number).id, proposal });
  const cause = { kind: "record", submission: document } as const;
  const { kind } = await commitBody(context, { body, key: document, actor: "bench", cause });
  if (kind !== "committed") throw new Error(`the change is ${kind}`);
}
