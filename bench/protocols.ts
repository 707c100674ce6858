/**
 * Bench `protocols`: a 10 MB configuration read into a typed tree, beside a Python client's untyped read from the same
 * simulator. The elapsed time includes the server's work; the processor time is the client's alone.
 */
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { startSimulator } from "../simulator/simulator.ts";
import {
  type Bench,
  type BenchOptions,
  type Figure,
  type Sample,
  boundedFigure,
  comparedFigure,
  medianSample,
  missingFigure,
} from "./figure.ts";
import { type WorkReport, runReporting, runWork } from "./measure.ts";
import { type NetworkEncoding, generateNetwork } from "./model/generate.ts";
import { benchModules } from "./model/modules.ts";
import { PROTOCOLS, type Protocol, type ReadTask } from "./protocols/clients.ts";
import { cliFigures } from "./protocols/cli-drift.ts";
import { listFigures } from "./protocols/cli-lists.ts";
import { planningFigures } from "./protocols/cli-planning.ts";
import { readingFigures } from "./protocols/cli-reading.ts";
import { filterFigures } from "./protocols/filter-effects.ts";

const DOCUMENT_BYTES = 10e6;
const MAX_TIME_RATIO = 1.5;
const MAX_MEMORY_RATIO = 15;
const PEER = fileURLToPath(new URL("protocols/peer.py", import.meta.url));

export const protocolsBench: Bench = {
  name: "protocols",
  about: "a 10 MB configuration read over each protocol, against Python clients",
  sizes: {},
  parts: {
    cli: cliFigures,
    "cli-lists": listFigures,
    "cli-planning": planningFigures,
    "cli-reading": readingFigures,
    filters: filterFigures,
    ...Object.fromEntries(
      Object.entries(PROTOCOLS).map(([name, protocol]) => [
        name,
        (options: BenchOptions) => figures(name, protocol, options),
      ]),
    ),
  },
};

async function figures(provider: string, protocol: Protocol, options: BenchOptions): Promise<readonly Figure[]> {
  const name = `${provider} against ${protocol.peer}`;
  if (!existsSync(protocol.python))
    return [missingFigure(name, `${protocol.peer} is not installed; run scripts/install-peers`, "measurable")];
  const leafs =
    options.leafs > 0 ? options.leafs : Math.round((DOCUMENT_BYTES / compactBytes(20_000, protocol.encoding)) * 20_000);
  const bytes = compactBytes(leafs, protocol.encoding);
  const { ours, peer } = await readWithBoth(provider, protocol, { ...options, leafs });
  const counts = [ours, peer].map(({ facts }) => String(facts["leafs"]));
  if (new Set(counts).size > 1) throw new Error(`the clients read ${counts.join(" and ")} leafs`);
  const sides = { ours: medianSample(ours.samples), peer: medianSample(peer.samples) };
  const elapsed = ({ wall }: Sample): Sample => ({ wall, cpu: wall });
  return [
    comparedFigure({
      name: `${name}: elapsed time`,
      ours: elapsed(sides.ours),
      peer: elapsed(sides.peer),
      atMost: MAX_TIME_RATIO,
      note: `${(bytes / 1e6).toFixed(1)} MB, ${counts[0]!} leafs; wall-clock time, including the server's work`,
    }),
    comparedFigure({ name: `${name}: client processor time`, ...sides }),
    boundedFigure({
      name: `${provider}: extra memory / document`,
      unit: "times",
      ours: Number(ours.facts["extraBytes"]) / bytes,
      atMost: MAX_MEMORY_RATIO,
      note: "rise of the peak resident set during the first read",
    }),
  ];
}

/** The simulator sends no indentation. */
function compactBytes(leafs: number, encoding: NetworkEncoding): number {
  const { text } = generateNetwork({ leafs, encoding });
  return Buffer.byteLength(encoding === "json" ? JSON.stringify(JSON.parse(text)) : text.replace(/>\s+</gu, "><"));
}

async function readWithBoth(
  provider: string,
  protocol: Protocol,
  { leafs, runs }: BenchOptions,
): Promise<{ readonly ours: WorkReport; readonly peer: WorkReport }> {
  const login = { username: "bench", password: randomUUID() };
  const device = await startSimulator({
    name: "bench",
    modules: benchModules.map((name) => ({ name, text: readFileSync(name, "utf8") })),
    users: [{ name: login.username, password: login.password }],
    initialConfigXml: generateNetwork({ leafs, encoding: "xml" }).text,
    ...protocol.server,
  });
  try {
    const task = (reads: number): string =>
      JSON.stringify({ provider, endpoint: protocol.endpoint(device), ...login, reads } satisfies ReadTask);
    // Warms the server up, so that neither side pays for that.
    await runWork("protocols/work.ts", [task(1)]);
    const ours = await runWork("protocols/work.ts", [task(runs)]);
    return { ours, peer: await runReporting(protocol.python, [PEER, protocol.peer, task(runs)]) };
  } finally {
    await device.stop();
  }
}
