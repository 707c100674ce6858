/** One worker's turn at one device of a transaction: its journalled state, its plan section, and the ways to advance both. */
import { hostname } from "node:os";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type {
  Claim,
  DeviceJob,
  DeviceProgress,
  FenceRefusal,
  JobAnswer,
  ReportedFacts,
  WriteKind,
} from "../../../contract/transaction-record.ts";
import type { DataTree } from "../../../model/tree.ts";
import { heldSinceWrite } from "../../../plan/apply/judge-outcome.ts";
import {
  type HeldState,
  type Live,
  changesSince,
  heldState,
  rebased,
  verifyExpected,
} from "../../../plan/apply/verify-change.ts";
import type { Operation } from "../../../plan/operation.ts";
import { type DeviceReport, isProviderError, messageWithAdvice } from "../../../providers/error.ts";
import type { ConfigRead } from "../../../providers/read.ts";
import type { ProviderRegistry } from "../../../providers/registry.ts";
import type { Change } from "../../../providers/write.ts";
import type { ServerClient } from "../../../runtime/api/server-client.ts";
import type { SecretBox } from "../../../runtime/secrets/secrets.ts";
import { loadTree } from "../../../graph/documents/content-trees.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import type { DeviceDocuments } from "../device-documents.ts";
import { type Revealer, revealer } from "../reveal-secrets.ts";
import type { SectionBase } from "../../../server/inventory/transactions/section-base.ts";
import { freshAnswer } from "./fresh-answer.ts";
import { liveTree, storedContent } from "./live-tree.ts";
import { type Identify, withIdentities } from "../../../codec/cli/line-identity.ts";
import type { StoredRead } from "../last-reads.ts";
import type { ReadPurpose } from "../read-reports.ts";

export interface WriteServices {
  readonly registry: ProviderRegistry;
  readonly owner: ServerClient;
  readonly secrets: SecretBox;
  readonly documents: DeviceDocuments;
}

export interface AttemptRequest extends Omit<Claim, "claim"> {
  readonly token: number;
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
}

export interface Snapshot extends Live {
  /** With secrets as the device showed them. */
  readonly read: ConfigRead;
  /** Paths of its unmanaged nodes. */
  readonly unmanaged: readonly string[];
  /** When it was read, on the clock of `performance.now()`. */
  readonly readAt: number;
}

/** The server refused: nothing was sent. */
export class FencedError extends Error {
  readonly code: FenceRefusal["code"];
  readonly reason: FenceRefusal["reason"];

  constructor({ code, message, reason }: FenceRefusal) {
    super(message);
    this.name = "FencedError";
    this.code = code;
    this.reason = reason;
  }
}

const MAX_WARNINGS = 20;
const WARNING_CHARACTERS = 600;
const MESSAGE_CHARACTERS = 1_200;

export class DeviceAttempt {
  readonly services: WriteServices;
  readonly request: AttemptRequest;
  /** The state when the attempt began. Every read of the attempt is later than its times. */
  readonly job: DeviceJob;
  /** The plan section as it was approved. */
  readonly approved: SectionBase;
  /** The same, on top of unrelated changes that the plan allows. */
  base: SectionBase;
  #progress: DeviceProgress;
  readonly #claim: Claim;
  readonly #warnings: Set<string>;
  readonly #revealers: Revealer[] = [];
  #identify: Identify | undefined;
  #noted: ReportedFacts = {};

  static async claim(services: WriteServices, request: AttemptRequest): Promise<DeviceAttempt> {
    const { transaction, device } = request;
    const answer = await services.owner.claim({ transaction, device });
    const job = granted(answer);
    const section = await services.documents.section(job.progress.section);
    const attempt = new DeviceAttempt(services, request, {
      job,
      section,
      claim: { transaction, device, claim: answer.claim },
    });
    attempt.#identify = await services.documents.identifier(attempt.device, section.schema);
    const before = await attempt.observed(job.progress.before);
    if (before !== undefined) attempt.base = rebased(section, before);
    return attempt;
  }

  private constructor(
    services: WriteServices,
    request: AttemptRequest,
    { job, section, claim }: { readonly job: DeviceJob; readonly section: SectionBase; readonly claim: Claim },
  ) {
    this.services = services;
    this.request = request;
    this.job = job;
    this.approved = section;
    this.base = section;
    this.#progress = job.progress;
    this.#claim = claim;
    this.#warnings = new Set(job.progress.warnings);
  }

  get progress(): DeviceProgress {
    return this.#progress;
  }

  get device(): DeviceReference {
    return this.#progress.reference;
  }

  /** Unmanaged nodes that the plan was allowed to delete. */
  get deletedUnmanaged(): readonly string[] {
    return this.approved.section.findings.flatMap((each) =>
      each.kind === "unmanaged" && each.effect === "deleted" ? [each.path] : [],
    );
  }

  /** Call right before the write. Throws FencedError. */
  async fence(write: WriteKind): Promise<void> {
    const question = { ...this.#claim, token: this.request.token, write };
    await freshAnswer(
      async () => {
        this.#progress = granted(await this.services.owner.fence(question)).progress;
      },
      // Passing the fence again would journal a second write.
      () => this.#checkClaim(),
    );
  }

  /** The fence of a save. The journal names this worker until the next report after `save` has ended. */
  async fencedSave<Result>(save: () => Promise<Result>): Promise<Result> {
    const earlier = this.job.progress.savers ?? [];
    await freshAnswer(
      () => this.report({ savers: [...earlier, thisWorker()] }),
      () => this.#checkClaim(),
    );
    const result = await save();
    this.note({ savers: earlier });
    return result;
  }

  /** The fence of a write that needs no journal entry. Throws if this attempt, or its server, has been replaced. */
  requireClaim(): Promise<void> {
    return freshAnswer(() => this.#checkClaim());
  }

  async #checkClaim(): Promise<void> {
    granted(await this.services.owner.report(this.#claim, {}));
  }

  /** Journals the facts, and the warnings so far. */
  async report(facts: ReportedFacts): Promise<void> {
    const warnings = this.#warnings.size === 0 ? {} : { warnings: [...this.#warnings] };
    this.#progress = granted(
      await this.services.owner.report(this.#claim, { ...this.#noted, ...facts, ...warnings }),
    ).progress;
  }

  /** For facts that can wait for the next report. */
  note(facts: ReportedFacts): void {
    this.#noted = { ...this.#noted, ...facts };
  }

  warn(text: string): void {
    this.#warnings.add(cutText(this.conceal(text), WARNING_CHARACTERS));
  }

  noteWarnings({ warnings }: { readonly warnings: readonly DeviceReport[] }): void {
    for (const { message, tag, path } of warnings) {
      if (this.#warnings.size >= MAX_WARNINGS) this.warn("further device warnings are omitted");
      else this.warn(`the device reported: ${message ?? tag}${path === undefined ? "" : ` (${path})`}`);
    }
  }

  async change(operations: readonly Operation[], { read }: Snapshot): Promise<Change> {
    const revealed = await revealer(operations, { ...this.services, device: this.device.id });
    this.#revealers.push(revealed);
    return {
      id: `${this.job.plan}-${this.#claim.claim}-${this.#revealers.length}`,
      operations,
      base: read,
      identify: this.#identify,
      reveal: revealed.reveal,
    };
  }

  /** Some devices repeat the value that they refuse. */
  conceal(text: string): string {
    return this.#revealers.reduce((left, { conceal }) => conceal(left), text);
  }

  describe(error: unknown): string {
    return cutText(this.conceal(errorText(error)), MESSAGE_CHARACTERS);
  }

  snapshot(given: ConfigRead): Snapshot {
    const read = this.#identify ? { ...given, tree: withIdentities(given.tree, this.#identify) } : given;
    const tree = liveTree(this.services.documents, this.device, this.base, read.tree);
    return {
      read,
      unmanaged: read.unmanaged?.map(({ path }) => path) ?? [],
      basicMode: read.basicMode,
      readAt: performance.now(),
      tree,
    };
  }

  async held(live: Snapshot): Promise<HeldState> {
    const held = heldState(this.base, live);
    if (held !== "either") return held;
    return heldSinceWrite(this.base, { live, written: await this.observed(this.#progress.written) });
  }

  /** Stores a read, and reports a whole one for running history. Returns the digest of its observation. */
  async keep(running: Snapshot): Promise<string> {
    if (running.read.stopped !== undefined)
      return (await this.services.documents.keep(this.device, this.base, running.read, true)).observation;
    const stored = await this.store(running);
    const purpose = { source: "apply", started: running.readAt, ...this.#authorOf(running) } as const;
    await this.services.documents.reports.send(this.device.id, stored, purpose);
    return stored.observation;
  }

  /** `keep` for a read between two commands of a write, which is no version. */
  store({ read, tree }: Snapshot): Promise<StoredRead> {
    const { documents } = this.services;
    const content = storedContent(this.approved, tree);
    if (content !== undefined) return documents.keepStored(this.device, this.base, read, content);
    return documents.keep(this.device, this.base, read);
  }

  /** The plan, if it has written and the device is in its expected state or back in the state before. */
  #authorOf(running: Snapshot): Pick<ReadPurpose, "plan" | "undo"> {
    const { base, job } = this;
    if (this.#progress.state === "intended" || base.operations.length === 0) return {};
    if (running.tree === base.planned) return { plan: job.plan, undo: true };
    if (verifyExpected(base, running).mismatches.length === 0) return { plan: job.plan };
    return changesSince(base, base.planned, running).length === 0 ? { plan: job.plan, undo: true } : {};
  }

  /** The tree of a stored observation. */
  async observed(digest: string | undefined): Promise<DataTree | undefined> {
    if (digest === undefined) return undefined;
    const { documents } = this.services;
    const { content } = await readObservation((each) => documents.get(each), digest);
    return loadTree((each) => documents.get(each), this.base.schema, content, this.base.planned);
  }
}

export function thisWorker(): string {
  return `process ${process.pid} on ${hostname()}`;
}

function granted(answer: JobAnswer): DeviceJob {
  if ("refusal" in answer) throw new FencedError(answer.refusal);
  return answer.job;
}

export function errorText(error: unknown): string {
  if (isProviderError(error) && error.code !== "OutcomeUnknown") return messageWithAdvice(error);
  return error instanceof Error ? error.message : String(error);
}
