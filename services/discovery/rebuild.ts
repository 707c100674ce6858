/** Puts discovered documents on an empty device, in memory. */
import type { Item } from "../../model/item.ts";
import type { Yield } from "../compile/yield.ts";
import { type DesiredDevice, itemsAfter } from "../desired-state.ts";
import type { CompiledPut } from "../put/compile-changes.ts";
import { proposePut } from "../put/put.ts";
import { waitingConditions } from "../resources/conditions.ts";
import { defect } from "./findings.ts";
import { misfitObjections, unsentObjections } from "./put-checks.ts";
import {
  type Candidate,
  type DiscoveryTarget,
  type Objections,
  type ProofOptions,
  type Trial,
  compileTrials,
  objectionsOf,
  readTrials,
  trialName,
} from "./trials.ts";

/** What the empty device has or gets besides the discovered documents. */
export interface Start {
  readonly items: DesiredDevice["items"];
  /** The documents of existing services. */
  readonly stored: readonly Trial[];
}

export interface Rebuilt {
  readonly items: readonly Item[];
  /** The documents that are refused or wait, each with the reason. */
  readonly failures: ReadonlyMap<Candidate, string>;
  /** By the name of each service in `Start.stored`. */
  readonly stored: ReadonlyMap<string, StoredOutput>;
}

export interface StoredOutput {
  readonly yields: readonly Yield[];
  readonly failure: string | undefined;
}

/** The result of one attempt, or the documents to drop before the next. */
type Attempt<T> = { readonly result: T } | { readonly objections: Objections };

/** A whole member of a flow map or a block. */
const EXISTING_SECRET = /(?<=\{ |^ +)secretRef: existing(?= \}|$)/gmu;

export async function rebuild(
  candidates: readonly Candidate[],
  start: Start,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<Rebuilt> {
  const blank = withItems(target, start.items);
  const taken = new Set(start.stored.map(({ name }) => name));
  const trials = [...start.stored, ...(await withNewSecrets(candidates, taken, blank, options))];
  const { result, failures } = await withoutRefused(trials, blank, options, (compiled, open) =>
    checkedPut(compiled, open, blank, target.desired),
  );
  const yields = new Map(result?.outputs.map((put) => [put.name, put.yields.get(target.id)]));
  const stored = start.stored.map(
    ({ name, candidate }) => [name, { yields: yields.get(name) ?? [], failure: failures.get(candidate) }] as const,
  );
  return { items: result?.items ?? itemsAfter(blank.desired, undefined), failures, stored: new Map(stored) };
}

/** Everything that can refuse a put before a device is read. */
async function checkedPut(
  compiled: CompiledPut,
  trials: readonly Trial[],
  blank: DiscoveryTarget,
  real: DesiredDevice,
): Promise<Attempt<Pick<Rebuilt, "items"> & Pick<CompiledPut, "outputs">>> {
  const { outputs } = compiled;
  const proposed = await proposePut(compiled);
  if (proposed.kind === "error") return { objections: objectionsOf(proposed.diagnostics, trials) };
  const { proposal } = proposed.value;
  const items = itemsAfter(blank.desired, proposal.body.devices[0]);
  const misfits = misfitObjections(outputs, items, blank);
  const objections = misfits.size > 0 ? misfits : unsentObjections(outputs, proposal, blank, real);
  return objections.size > 0 ? { objections } : { result: { items, outputs } };
}

export interface Output {
  /** None if the document is refused or waits. */
  readonly yields: readonly Yield[];
  /** Paths of the nodes that its notation left out. */
  readonly omitted: readonly string[];
}

/** The output of each of the `writers`. The `others` supply the configuration that they wait for. */
export async function outputsOf(
  { writers, others }: Readonly<Record<"writers" | "others", readonly Candidate[]>>,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<readonly Output[]> {
  const trials = await withNewSecrets([...writers, ...others], new Set(), target, options);
  const { result = [] } = await withoutRefused(trials, target, options, ({ outputs }) =>
    Promise.resolve({ result: outputs }),
  );
  const byService = new Map(result.map((put) => [put.name, put]));
  return writers.map((_, index) => {
    const put = byService.get(trialName(index));
    const edits = put?.edits?.get(target.id) ?? [];
    return { yields: put?.yields.get(target.id) ?? [], omitted: edits.flatMap(({ omitted = [] }) => omitted) };
  });
}

/** The device with these nodes, and without services. */
export function withItems(target: DiscoveryTarget, items: DesiredDevice["items"]): DiscoveryTarget {
  return { ...target, desired: { ...target.desired, items, links: [] }, services: [] };
}

/** Compiles the documents and calls `finish`. Drops those that either step refuses, and tries the others again. */
async function withoutRefused<T>(
  trials: readonly Trial[],
  blank: DiscoveryTarget,
  options: ProofOptions,
  finish: (compiled: CompiledPut, open: readonly Trial[]) => Promise<Attempt<T>>,
): Promise<{ readonly result?: T; readonly failures: Rebuilt["failures"] }> {
  const failures = new Map<Candidate, string>();
  let open = trials;
  const fail = (objections: Objections): void => {
    const isTraced = open.some(({ name }) => objections.has(name));
    for (const { name, candidate } of open) {
      const objection = objections.get(isTraced ? name : "");
      if (objection !== undefined) failures.set(candidate, objection.message);
    }
    open = open.filter(({ name }) => isTraced && !objections.has(name));
  };
  while (open.length > 0) {
    try {
      const compiled = await compileTrials(open, blank, options);
      if (compiled.kind === "error") {
        fail(objectionsOf(compiled.diagnostics, open));
        continue;
      }
      const attempt = await finish(compiled.value, open);
      if ("result" in attempt)
        return { ...attempt, failures: new Map([...failures, ...waiting(compiled.value, open)]) };
      fail(attempt.objections);
    } catch (error) {
      fail(new Map([["", defect(error)]]));
    }
  }
  return { failures };
}

/** An empty device has no secret to keep, so each gets a reference, which is never resolved. */
async function withNewSecrets(
  candidates: readonly Candidate[],
  taken: ReadonlySet<string>,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<readonly Trial[]> {
  const trials: Trial[] = [];
  for (const [index, candidate] of candidates.entries()) {
    await options.breathe();
    const body = candidate.body.replace(EXISTING_SECRET, 'secretRef: "env:SECRET"');
    const read = readTrials({ ...candidate, body }, trialName(index, taken), target, options);
    if (read.kind === "ok") trials.push(...read.value.map((trial) => ({ ...trial, candidate })));
  }
  return trials;
}

function waiting({ outputs }: CompiledPut, trials: readonly Trial[]): (readonly [Candidate, string])[] {
  const conditions = new Map(outputs.map((put) => [put.name, waitingConditions(put)]));
  return trials.flatMap(({ name, candidate }) => {
    const messages = conditions.get(name)?.map(({ message }) => message) ?? [];
    return messages.length === 0 ? [] : [[candidate, messages.join("; ")] as const];
  });
}
