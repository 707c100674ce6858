/** Fuzz targets for cost: whatever the input, work must end or offer a pause within a cap on CPU time. */
import { type Steps, mapInSteps } from "../../model/steps.ts";
import { readCel } from "../../services/compile/cel.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import { compileDefinition } from "../../services/compile/compile-definition.ts";
import { compileInstance } from "../../services/compile/compile-instance.ts";
import { type KnownDefinition, prepareInSteps } from "../../services/compile/prepare-instances.ts";
import { WorkBudget } from "../../services/cost/work-budget.ts";
import { readSubmissionInSteps } from "../../services/documents/documents.ts";
import { resolveTargets } from "../../services/documents/targets.ts";
import { instanceChecks } from "../../services/compile/compile-checks.ts";
import { SERVICE_LIMITS } from "../../services/limits.ts";
import { overParts } from "../../services/nested/parts.ts";
import { conditionMistake } from "../../analysis/query/check-condition.ts";
import { nodeReader } from "../../analysis/query/node-reader.ts";
import { ANY_SHAPE } from "../../analysis/query/value-shape.ts";
import { expandResources } from "../../services/resources/expand-resources.ts";
import { network } from "../support/ownership-network.ts";
import { costlyDocuments, costlyExpression, costlySelectors } from "./costly-inputs.ts";
import { Random } from "./random.ts";

const TARGETS = {
  expressions: { generate: costlyExpression, run: evaluate, capMs: 1_000 },
  selectors: { generate: costlySelectors, run: select, capMs: 1_000 },
  documents: { generate: costlyDocuments, run: compile, capMs: 2_000 },
};

export function costTarget(name: keyof typeof TARGETS, seed: number) {
  const { generate, run, capMs } = TARGETS[name];
  return {
    name,
    textOf: (iteration: number): string => generate(new Random(Math.imul(seed, 1_000_003) + iteration)),
    check(text: string): "read" | "refused" {
      for (const steps = run(text); ;) {
        const [cpu, began] = [process.cpuUsage(), performance.now()];
        const step = steps.next();
        // CPU time includes other threads, and elapsed time other processes.
        const ms = Math.min(process.cpuUsage(cpu).user / 1000, performance.now() - began);
        if (ms > capMs) throw new Error(`${ms.toFixed(0)} ms without a pause`);
        if (step.done === true) return step.value ? "read" : "refused";
      }
    },
  };
}

function* evaluate(text: string): Steps<boolean> {
  const program = readCel(text, { variables: new Set(), parameters: undefined });
  if (typeof program !== "function") return false;
  conditionMistake(text, ANY_SHAPE);
  yield;
  return program({}, new CompileBudget()).kind === "value";
}

function* select(text: string): Steps<boolean> {
  const devices = Array.from({ length: 10_000 }, (_, nth) => ({
    name: `${"a".repeat(40)}${String(nth)}`,
    labels: { site: `s${String(nth)}` },
  }));
  const targets = text.split("\n").map((name, line) => ({ name, position: { source: "fuzz", line, column: 1 } }));
  yield;
  if (text.startsWith("/")) return "read" in nodeReader({ path: targets[0]?.name ?? "" }, { schema: network });
  return resolveTargets({ targets }, devices).kind === "ok";
}

/** Each definition nests the next. A tenth of a submission's budget leaves time for more inputs. */
function* compile(text: string): Steps<boolean> {
  const read = yield* readSubmissionInSteps([{ name: "fuzz", text }]);
  if (read.kind === "error") return false;
  const { definitions, instances } = read.value;
  if ((yield* mapInSteps(definitions, compileDefinition)).some(({ kind }) => kind === "error")) return false;
  const known = definitions.reduceRight<KnownDefinition[]>(
    (nested, definition) => [{ definition, document: definition.name, nested }],
    [],
  );
  const prepared = yield* prepareInSteps(
    instances.flatMap((instance) => known.map((each) => [instance, each] as const)),
  );
  const [first] = prepared.kind === "ok" ? prepared.value : [];
  if (first === undefined) return false;
  const budget = new CompileBudget({ work: new WorkBudget(SERVICE_LIMITS.submissionSteps / 10) });
  const target = { device: "r1", schema: network, isSecret: () => false, budget };
  return [
    yield* overParts(first, target, (part) =>
      compileInstance(part.definition, first.instance, part.parameters, target),
    ),
    yield* overParts(first, target, (part) => instanceChecks(part.definition, part.parameters, target)),
    yield* expandResources(first, target),
  ].every(({ kind }) => kind === "ok");
}
