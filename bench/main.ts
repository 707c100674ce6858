/**
 * The benchmarks: how fast, how large, how it grows, each beside a program that others made, in one run.
 *
 * Prints a table for people and, as its last line, one JSON object. Figures that cannot be measured here are null and
 * say why. A missed goal is no failure unless `--strict`.
 */
import { parseArgs } from "node:util";
import { cliBench } from "./cli.ts";
import { consoleBench } from "./console.ts";
import { type Bench, type Figure, missingFigure } from "./figure.ts";
import { fleetBench } from "./fleet.ts";
import { graphBench } from "./graph.ts";
import { modelBench } from "./model.ts";
import { planBench } from "./plan.ts";
import { protocolsBench } from "./protocols.ts";
import { queryBench } from "./query.ts";
import { formatTable } from "./table.ts";

const BENCHES: readonly Bench[] = [
  modelBench,
  graphBench,
  planBench,
  protocolsBench,
  fleetBench,
  queryBench,
  consoleBench,
  cliBench,
];

const USAGE = `usage: npm run bench -- NAME [--runs N] [--leafs N] [--items N] [--devices N] [--plans N] [--against COMMIT] [--part PART].. [--json] [--strict]
  --runs N     measure each side N times, the median counts (5)
  --leafs N    size of the large document or device
  --items N    size of the large graph
  --devices N  size of the fleet
  --plans N    length of the soak (2000); number of held changes (1000)
  --against COMMIT  the peer of the parts earlier and earlier-held of fleet
  --part PART  this part only; may be repeated
  --json       the last line only
  --strict     exit 1 when a goal is missed or could not be judged

${BENCHES.map(describe).join("\n")}
limits: growth and latency limits on the inputs of the tests; takes no options
`;

function describe({ name, about, parts, sizes }: Bench): string {
  const size = Object.entries(sizes).map(([unit, count]) => `${String(count)} ${unit}`);
  return `${name}: ${about}\n  ${size.length === 0 ? "" : `${size.join(", ")}; `}parts: ${Object.keys(parts).join(", ")}`;
}

async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      runs: { type: "string", default: "5" },
      leafs: { type: "string" },
      items: { type: "string" },
      devices: { type: "string" },
      plans: { type: "string" },
      against: { type: "string" },
      part: { type: "string", multiple: true, default: [] },
      json: { type: "boolean", default: false },
      strict: { type: "boolean", default: false },
      // Set by scripts/bench.mjs.
      openconfig: { type: "string" },
      pyang: { type: "string" },
      ncdiff: { type: "string" },
      missing: { type: "string" },
    },
  });
  const [name] = positionals;
  if (name === undefined) {
    process.stdout.write(USAGE);
    return 0;
  }
  const bench = BENCHES.find((each) => each.name === name);
  const runs = wholeNumber(values.runs);
  const sizes = { leafs: 0, items: 0, ...bench?.sizes };
  const leafs = values.leafs === undefined ? sizes.leafs : wholeNumber(values.leafs);
  const items = values.items === undefined ? sizes.items : wholeNumber(values.items);
  const devices = values.devices === undefined ? undefined : wholeNumber(values.devices);
  const plans = values.plans === undefined ? undefined : wholeNumber(values.plans);
  const unknownPart = values.part.find((part) => bench?.parts[part] === undefined);
  if (
    bench === undefined ||
    runs === undefined ||
    leafs === undefined ||
    items === undefined ||
    (values.devices !== undefined && devices === undefined) ||
    (values.plans !== undefined && plans === undefined) ||
    unknownPart !== undefined
  ) {
    process.stderr.write(USAGE);
    return 2;
  }
  const { openconfig: openConfig, pyang, ncdiff, missing, against } = values;
  const options = { runs, leafs, items, devices, plans, against, openConfig, pyang, ncdiff, missing };
  const figures: Figure[] = [];
  for (const [part, measure] of Object.entries(bench.parts)) {
    if (values.part.length > 0 && !values.part.includes(part)) continue;
    process.stderr.write(`bench: ${name}: ${part} ...\n`);
    try {
      figures.push(...(await measure(options)));
    } catch (error) {
      // What other parts found is not lost with it.
      figures.push(missingFigure(`${name}: ${part}`, messageOf(error), "measurable"));
    }
  }
  if (!values.json) process.stdout.write(`${formatTable(figures)}\n`);
  process.stdout.write(`${JSON.stringify({ bench: name, figures })}\n`);
  const missed = figures.some(({ goal, met }) => goal !== null && met !== true);
  return values.strict && missed ? 1 : 0;
}

function wholeNumber(text: string): number | undefined {
  const value = Number(text);
  return Number.isInteger(value) && value > 0 ? value : undefined;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`bench: ${messageOf(error)}\n`);
  process.exitCode = error instanceof TypeError && "code" in error ? 2 : 1;
}
