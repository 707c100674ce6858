/** Usage: discovery-floor-work.ts VLANS RUNS. Prints a `WorkReport` with four samples for each run, one for each stage. */
import { itemsOf } from "../../codec/items.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import type { DesiredItem } from "../../services/desired-state.ts";
import { discoverDevice } from "../../services/discovery/discover-device.ts";
import { rebuild } from "../../services/discovery/rebuild.ts";
import {
  type Candidate,
  type DiscoveryTarget,
  type ProofOptions,
  compileTrials,
  readTrials,
  trialName,
} from "../../services/discovery/trials.ts";
import { proposePut } from "../../services/put/put.ts";
import { KnownReadings } from "../../services/resources/native/known-readings.ts";
import { tuneCompiler } from "../../worker/process/tune-compiler.ts";
import { tuneHeap } from "../../worker/process/tune-heap.ts";
import { startClock } from "../clock.ts";
import type { Sample } from "../figure.ts";
import { leafConfiguration, leafModules } from "./junos-leaf.ts";

tuneCompiler();
tuneHeap();
const [vlans = 0, runs = 0] = process.argv.slice(2).map(Number);
const samples: Sample[] = [];
const leaf = await importedLeaf();
const { proved } = await discoverDevice(leaf, { breathe });
const candidates = proved.map((document): Candidate => ({ ...document, nodes: [] }));
for (let run = 0; run < runs; run += 1) await measureStages();
process.stdout.write(`${JSON.stringify({ samples, facts: { documents: candidates.length } })}\n`);

async function importedLeaf(): Promise<DiscoveryTarget> {
  const schema = must("modules", compileYang(await leafModules(), { implement: "all", features: "all" }));
  const options = { source: "leaf", unknown: "error", nodes: "config", defaultsMode: "explicit" } as const;
  const tree = must("leaf", dataFromXmlText(schema, leafConfiguration(1, vlans), options));
  const items = new Map<string, DesiredItem>();
  for (const item of itemsOf(tree))
    items.set(item.path, { item, setBy: { kind: "import" }, since: 1, retained: false });
  const desired = { device: "leaf", name: "leaf", moduleSet: "", items, links: [] };
  return { id: "leaf", device: "leaf", schema, desired, services: [], isSecret: () => false };
}

async function measureStages(): Promise<void> {
  const target = { ...leaf, readings: new KnownReadings() };
  const options: ProofOptions = { breathe, prepared: new Map() };
  const trials = await timed(() =>
    candidates.flatMap((each, index) => must("document", readTrials(each, trialName(index), target, options))),
  );
  const compiled = must("compile", await timed(() => compileTrials(trials, target, options)));
  must("put", await timed(() => proposePut(compiled)));
  const { failures } = await timed(() => rebuild(candidates, { items: new Map(), stored: [] }, target, options));
  if (failures.size > 0) throw new Error(`the empty device refused ${failures.size} documents`);
}

async function timed<T>(work: () => T | Promise<T>): Promise<T> {
  const stop = startClock();
  const result = await work();
  samples.push(stop());
  return result;
}

function breathe(): Promise<void> {
  return Promise.resolve();
}
