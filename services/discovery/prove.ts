/**
 * Proves that documents change nothing on a device: their text goes through the reader and both halves of the put.
 * Documents that fail are dropped or replaced by their fallback, and the rest are proved again.
 */
import { counted } from "../../plan/text/value-text.ts";
import type { Yield } from "../compile/yield.ts";
import type { Proposal, PutInstance } from "../ownership/propose.ts";
import type { CompiledPut } from "../put/compile-changes.ts";
import { proposePut } from "../put/put.ts";
import { waitingConditions } from "../resources/conditions.ts";
import { differencesByService } from "./differences.ts";
import { type Objection, type Skipped, defect } from "./findings.ts";
import { Owners } from "./owners.ts";
import { unsentObjections } from "./put-checks.ts";
import {
  type Candidate,
  type DiscoveryTarget,
  type Objections,
  type ProofOptions,
  type Trial,
  compileTrials,
  objectionOf,
  objectionsOf,
  readTrials,
  trialName,
} from "./trials.ts";

export interface Proof {
  /** Each with the data nodes that it owns or depends on. */
  readonly proved: readonly (Candidate & { readonly stated: readonly Yield[] })[];
  readonly skipped: readonly Skipped[];
}

const SHOWN_DIFFERENCES = 10;

export function prove(
  candidates: readonly Candidate[],
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<Proof> {
  return new Prover(target, options).run(candidates);
}

class Prover {
  readonly #target: DiscoveryTarget;
  readonly #options: ProofOptions;
  readonly #owners: Owners;
  readonly #skipped: Skipped[] = [];
  readonly #stated = new Map<string, readonly Yield[]>();

  constructor(target: DiscoveryTarget, options: ProofOptions) {
    this.#target = target;
    this.#options = options;
    this.#owners = new Owners(target.desired, target.services);
  }

  async run(candidates: readonly Candidate[]): Promise<Proof> {
    const trials: Trial[] = [];
    const taken = new Set(this.#target.desired.links.map(({ service }) => service));
    for (const [index, candidate] of candidates.entries()) {
      await this.#options.breathe();
      trials.push(...this.#read(candidate, trialName(index, taken)));
    }
    const proved = (await this.#passing(trials)).map(({ name, candidate }) => ({
      ...candidate,
      stated: this.#stated.get(name) ?? [],
    }));
    return { proved, skipped: this.#skipped };
  }

  #read(candidate: Candidate, name: string): readonly Trial[] {
    const read = readTrials(candidate, name, this.#target, this.#options);
    return read.kind === "ok" ? read.value : this.#failed(candidate, name, objectionOf("invalid", read.diagnostics));
  }

  /** The trials that pass together. An objection that names none of them is narrowed down by halving, once. */
  async #passing(trials: readonly Trial[], mayHalve = true): Promise<readonly Trial[]> {
    let open = trials;
    while (open.length > 0) {
      const objections = await this.#objections(open).catch((error: unknown) => new Map([["", defect(error)]]));
      if (objections.size === 0) return open;
      const [first] = objections.values();
      const isTraced = open.some(({ name }) => objections.has(name));
      if (!isTraced && open.length > 1 && mayHalve) {
        const half = Math.ceil(open.length / 2);
        const left = await this.#passing(open.slice(0, half));
        return this.#passing([...left, ...(await this.#passing(open.slice(half)))], false);
      }
      open = open.flatMap((trial) => {
        const objection = isTraced ? objections.get(trial.name) : first;
        return objection === undefined ? trial : this.#failed(trial.candidate, trial.name, objection);
      });
    }
    return open;
  }

  /** Those of the first stage that has any. */
  async #objections(trials: readonly Trial[]): Promise<Objections> {
    const { id } = this.#target;
    const compiled = await compileTrials(trials, this.#target, this.#options);
    if (compiled.kind === "error") return objectionsOf(compiled.diagnostics, trials);
    const puts = compiled.value.outputs;
    const byName = new Map(trials.map((trial) => [trial.name, trial]));
    const objections = new Map<string, Objection>();
    for (const put of puts) {
      const yields = put.yields.get(id) ?? [];
      this.#stated.set(
        put.name,
        yields.filter(({ implied, exclusive }) => !implied && !exclusive),
      );
      const objection = this.#obstacle(put, byName.get(put.name));
      if (objection !== undefined) objections.set(put.name, objection);
    }
    if (objections.size > 0) return objections;
    return this.#proposalObjections(compiled.value, puts, trials);
  }

  #obstacle(put: PutInstance, trial: Trial | undefined): Objection | undefined {
    const isResource = trial?.prepared.instance.ownDefinition !== undefined && trial.candidate.obstacles === undefined;
    const owners = this.#owners.of(put, trial?.candidate.nodes ?? [], isResource);
    if (owners.length > 0) return { reason: "owned", message: `already owned by service ${owners.join(", ")}` };
    const secret = put.yields.get(this.#target.id)?.find(({ value }) => value?.kind === "sealed");
    if (secret !== undefined)
      return {
        reason: "refused",
        message: `sets the secret ${secret.schema.schemaPath}, which discovery cannot compare`,
      };
    const waiting = waitingConditions(put).map(({ message }) => message);
    return waiting.length > 0 ? { reason: "waiting", message: waiting.join("; ") } : undefined;
  }

  /** Proposes only `puts` of the compiled ones. */
  async #proposalObjections(
    compiled: CompiledPut,
    puts: readonly PutInstance[],
    trials: readonly Trial[],
  ): Promise<Objections> {
    const proposed = await proposePut({ ...compiled, changes: puts });
    if (proposed.kind === "ok") return this.#changes(puts, proposed.value.proposal);
    const named = objectionsOf(proposed.diagnostics, trials);
    if (puts.length === 1) return named;
    // Of two documents that conflict, usually only one differs from the device.
    const alone = new Map<string, Objection>();
    for (const put of puts.filter(({ name }) => named.has(name)))
      for (const objection of (await this.#proposalObjections(compiled, [put], [])).values())
        alone.set(put.name, objection);
    return alone.size > 0 ? alone : named;
  }

  #changes(puts: readonly PutInstance[], proposal: Proposal): Objections {
    const objections = new Map<string, Objection>();
    for (const { service, status } of proposal.body.statuses) {
      const paths = status.kind === "consistent" ? [] : status.because.map(({ path }) => path);
      if (paths.length > 0) objections.set(service, { reason: "waiting", message: `requires ${paths.join(", ")}` });
    }
    for (const [service, all] of differencesByService(this.#target.desired, puts, proposal)) {
      const message = `would change ${counted(all.length, "data node")}`;
      objections.set(service, { reason: "differs", message, differences: all.slice(0, SHOWN_DIFFERENCES) });
    }
    return objections.size > 0 ? objections : unsentObjections(puts, proposal, this.#target);
  }

  /** The trial of its fallback, if another body could pass. */
  #failed({ fallback, ...candidate }: Candidate, service: string, objection: Objection): readonly Trial[] {
    if (fallback !== undefined && objection.reason !== "owned")
      return this.#read({ ...candidate, body: fallback, leaner: undefined }, service);
    this.#skipped.push({ kind: candidate.kind, name: candidate.name, ...objection });
    return [];
  }
}
