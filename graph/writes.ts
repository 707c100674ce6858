import type { RevisionCause } from "../contract/activities/transaction.ts";
import type { PlanState } from "../contract/plan-state.ts";
import type { ApprovalRequirement } from "../plan/documents/plan-document.ts";
import type { DesiredState, RevisionBasis, RevisionBody } from "../services/desired-state.ts";
import { isNeeded, notNeededText, stateAfter } from "../plan/approval/approvals.ts";
import { canonicalJson, canonicalJsonInTurns } from "./canonical-json.ts";
import { checkBody, servicesOf } from "./journal/check-body.ts";
import { deviceAt } from "./catalog/device-at.ts";
import type { DocumentStore } from "./documents/document-store.ts";
import type { DiskSpace } from "./disk/free-space.ts";
import type { Journal } from "./journal/journal.ts";
import type { ConditionEntry, JournalEntry, JournalRecord, OutcomeEntry } from "./journal/record.ts";
import type { ApprovalEntry, PlanEntry, PlanRecord, RefusalEntry } from "./journal/plan-record.ts";
import type { DeviceRecord } from "./journal/device-record.ts";
import { type StoredBody, storedBody } from "./journal/stored-body.ts";
import { type Mutex, createMutex } from "./mutex.ts";
import { mayFollow } from "./journal/plan-transitions.ts";
import { givenApprovals } from "./reads/plan-reads.ts";
import type { StoreReads } from "./reads.ts";
import type { GraphDatabase } from "./start/graph-database.ts";
import type { RecordWithContent } from "./start/replay.ts";
import { META } from "./statements/reads.ts";
import { StoreError } from "./store-error.ts";
import { conditionId } from "./apply/forms.ts";
import { GroupCommit, type Prepare } from "./journal/group-commit.ts";
import type { DecisionValue } from "../contract/transaction-record.ts";
import { changesText, metadataChanges } from "../model/metadata-changes.ts";
import type { Columns } from "./baseline/columns.ts";
import { type ChangeEntry, changeEntryId } from "./journal/change-record.ts";

/** What changed since a body was computed. Empty: the basis still holds. */
export type CheckBasis = (state: DesiredState, basis: RevisionBasis) => readonly string[];

export interface Written {
  /** True: this was a repeat, and nothing was written now. */
  readonly alreadyThere: boolean;
}

export interface CommitRequest {
  readonly body: RevisionBody;
  readonly key: string;
  readonly actor: string;
  readonly cause: RevisionCause;
  /** All nodes of a first import. They take the place of the puts of the body's only device. */
  readonly columns?: Columns | undefined;
  /** The body's statuses build on those of this revision: it is stale if one of these services changed since. */
  readonly statusesAt?: number | undefined;
  /** A further check of the basis. No write runs between it and the commit. */
  readonly staleReasons?: () => Promise<readonly string[]>;
}

/**
 * Everything that can be written. Each call is one journal record (or none, for a repeat), on the disk and in the graph
 * when it returns; calls run one after the other in the order in which they came. Errors beside the named ones:
 * `no-space` before anything is written, `stopped`, `record-too-large`, `not-canonical`.
 */
export interface StoreWrites {
  /** Errors: `name-taken`, `address-taken`. */
  putDevice(request: { readonly device: DeviceRecord; readonly actor: string; readonly key: string }): Promise<Written>;
  /** Errors: `unknown-device`, `name-taken`, `address-taken`. */
  updateDevice(request: {
    readonly id: string;
    readonly set: Partial<Omit<DeviceRecord, "id">>;
    readonly actor: string;
    readonly key: string;
  }): Promise<Written>;
  /**
   * Each of the body's `removedDevices` takes a further record, which a repeat adds if it is missing.
   * Errors: `bad-body` and `stale-basis`, each with `reasons`; nothing is then written.
   */
  commitRevision(request: CommitRequest): Promise<Written & { readonly revision: number }>;
  /** Errors: `key-conflict` when the plan id stands with another digest. */
  putPlan(request: { readonly plan: PlanRecord; readonly state: PlanState }): Promise<Written>;
  /** Errors: `unknown-plan`, `wrong-state` when the state cannot follow the present one. The same state is a repeat. */
  recordPlanState(request: Omit<Extract<PlanEntry, { readonly event: "state" }>, "event">): Promise<Written>;
  /**
   * Single use: a plan is approved while it waits, by its own digest, before `expires`, once by each person. With the
   * last approval that it needs it moves to `applying`, or to `held` where one of them asked for that, in the same
   * record. Errors: `unknown-plan`, `wrong-digest`, `wrong-state`, `wrong-approver`.
   */
  recordApproval(
    approval: Omit<ApprovalEntry, "state"> & {
      /** A calendar is closed, so the last approval holds the plan. */
      readonly isDeferred?: boolean;
    },
  ): Promise<Written>;
  /** A further approval of a partial plan, which keeps its state. Errors: `unknown-plan`, `wrong-state`. */
  renewApproval(approval: Omit<ApprovalEntry, "state" | "isRenewal">): Promise<Written>;
  recordRefusal(refusal: RefusalEntry): Promise<Written>;
  /** The first end of a change is final, and a fact that is stored so is a repeat. */
  recordChange(entry: ChangeEntry): Promise<Written>;
  /** Compare-and-set: the first value stands for ever and is what everyone is told. A confirm after its deadline is an abort. */
  decide(request: {
    readonly transaction: string;
    readonly value: DecisionValue;
    readonly deadline?: number | undefined;
  }): Promise<DecisionValue>;
  /** Errors: `unknown-plan`. */
  recordOutcome(outcome: OutcomeEntry): Promise<Written>;
  /** `alreadyThere` when nothing about it changed. */
  recordCondition(condition: ConditionEntry): Promise<Written>;
}

export interface WritesOptions {
  readonly journal: Journal;
  readonly graph: GraphDatabase;
  /** Nothing is appended to the journal before this settles: the graph is being compared with it. */
  readonly opened: Promise<void>;
  readonly documents: DocumentStore;
  readonly reads: StoreReads;
  readonly clock: () => Date;
  readonly checkBasis: CheckBasis | undefined;
  readonly space: DiskSpace;
  /** Has a transaction written to this device (id) and not resolved it? */
  readonly isUnresolved: (device: string) => boolean;
}

const REPEAT: Written = { alreadyThere: true };
const NEW: Written = { alreadyThere: false };
/** Plans of earlier versions do not say what they need. */
const ONE_APPROVAL: Pick<ApprovalRequirement, "approvals" | "groups"> = { approvals: 1 };

export interface Writes {
  readonly writes: StoreWrites;
  /** Runs something that must not meet a write; returns after the writes that were asked for before. */
  readonly exclusive: Mutex["run"];
  /** The same for what writes: the graph holds every record before it begins. Errors: `stopped`, `no-space`. */
  readonly writing: Mutex["run"];
  /**
   * Builds the graph from the journal. Writes wait only while the files are swapped.
   * Needs: called outside `exclusive`, one at a time. Error: `stopped`.
   */
  readonly rebuild: (why: string) => Promise<void>;
  /** Appends one record and brings it into the graph. Needs: called inside `writing`. */
  readonly record: (entry: JournalEntry) => Promise<JournalRecord>;
}

export function createWrites(options: WritesOptions): Writes {
  const { journal, graph, documents, reads, clock } = options;
  const mutex = createMutex();
  void mutex.run(() => options.opened.catch(() => undefined));
  /** Why the graph lacks records of the journal; when (monotonic milliseconds) it may be rebuilt again. */
  let behind: { readonly why: unknown; readonly again: number } | undefined;

  async function rebuild(why: string): Promise<void> {
    const started = performance.now();
    try {
      await graph.rebuild(why);
      behind = undefined;
    } catch (error) {
      // Where the old file goes on to be asked and lacks nothing, so do the writes.
      if (!(await holdsNewest())) fallBehind(error, started);
      throw error;
    }
  }

  async function rebuildBesideWrites(why: string): Promise<void> {
    const started = performance.now();
    const pause: { end?: () => void } = {};
    const pauseWrites = (): Promise<void> =>
      new Promise((paused) => {
        void exclusive(
          () =>
            new Promise<void>((end) => {
              pause.end = end;
              paused();
            }),
        );
      });
    try {
      await graph.rebuild(why, pauseWrites);
      behind = undefined;
    } catch (error) {
      if (pause.end !== undefined && !(await holdsNewest())) fallBehind(error, started);
      throw error;
    } finally {
      pause.end?.();
    }
  }

  async function holdsNewest(): Promise<boolean> {
    const [meta] = await graph.read(META).catch(() => []);
    return meta?.["record"] === journal.last.n;
  }

  /** What fails is tried for a fifth of the time at most: each try reads the whole journal. */
  function fallBehind(why: unknown, started: number): void {
    const now = performance.now();
    behind = { why, again: now + 4 * (now - started) };
  }

  /** A graph that lacks a record does not know it again when it is repeated: nothing may be asked of it for a write. */
  async function catchUp(): Promise<void> {
    if (behind === undefined) return;
    if (performance.now() < behind.again)
      throw new StoreError("stopped", "the graph is behind the journal; the rebuild will be retried", {}, behind.why);
    options.space.requireToFinish();
    await rebuild("it is behind the journal");
  }

  const exclusive: Mutex["run"] = (work) => {
    group.close();
    return mutex.run(work);
  };

  const writing: Mutex["run"] = (work) =>
    exclusive(async () => {
      await catchUp();
      return work();
    });

  const group = new GroupCommit(writing, async (entries) => {
    options.space.requireToFinish();
    await apply(await journal.appendAll(entries));
  });

  async function grouped(row: string, prepare: Prepare): Promise<Written> {
    return (await group.write(row, prepare)) ? NEW : REPEAT;
  }

  async function journalAndApply(entry: JournalEntry, content?: StoredBody): Promise<JournalRecord> {
    options.space.requireToFinish();
    const record = await journal.append(entry);
    await apply([{ ...record, content }]);
    return record;
  }

  async function apply(records: readonly RecordWithContent[]): Promise<void> {
    const started = performance.now();
    try {
      await graph.apply(...records);
    } catch (error) {
      fallBehind(error, started);
      throw error;
    }
  }

  /** One write: a repeat is answered, else `prepare` checks and says what to record. */
  function once(
    key: { readonly kind: JournalEntry["kind"]; readonly key: string } | undefined,
    prepare: () => Promise<JournalEntry | undefined>,
  ): Promise<Written> {
    return writing(async () => {
      if (key !== undefined && (await reads.answerTo(key.kind, key.key)) !== undefined) return REPEAT;
      const entry = await prepare();
      if (entry === undefined) return REPEAT;
      await journalAndApply(entry);
      return NEW;
    });
  }

  async function planOrRefuse(id: string) {
    const plan = await reads.plan(id);
    if (plan === undefined) throw new StoreError("unknown-plan", `there is no plan ${id}`, { plan: id });
    return plan;
  }

  async function refuseBadBody(body: RevisionBody): Promise<void> {
    const { devices } = await graph.catalog();
    const deviceIds = { has: (id: string) => (devices.withId(id)?.state ?? "removed") !== "removed" };
    const state = await reads.desiredState({ devices: [], services: servicesOf(body) });
    const reasons = checkBody(body, deviceIds, state);
    if (reasons.length > 0)
      throw new StoreError("bad-body", `the revision body cannot be applied: ${reasons.join("; ")}`, { reasons });
  }

  async function refuseStaleBasis(basis: RevisionBasis): Promise<void> {
    const empty = basis.devices.length === 0 && basis.services.length === 0 && basis.definitions.length === 0;
    if (empty || options.checkBasis === undefined) return;
    const state = await reads.desiredState({
      devices: basis.devices.map((device) => device.device),
      services: basis.pools === undefined ? basis.services.map((service) => service.name) : "all",
    });
    const reasons = options.checkBasis(state, basis);
    if (reasons.length > 0) {
      throw new StoreError("stale-basis", `desired state has changed since this was computed: ${reasons.join("; ")}`, {
        reasons,
      });
    }
  }

  async function refuseStaleStatuses({ statuses }: RevisionBody, revision: number): Promise<void> {
    for (const { service: name } of statuses) {
      if ((await reads.newestRevision({ kind: "service", name })) <= revision) continue;
      const reason = `service ${name} changed after revision ${revision}`;
      throw new StoreError("stale-basis", reason, { reasons: [reason] });
    }
  }

  async function removeDevices(
    { removedDevices = [] }: RevisionBody,
    { revision, actor, key }: { readonly revision: number; readonly actor: string; readonly key: string },
  ): Promise<void> {
    for (const id of removedDevices) {
      const present = await reads.device(id);
      if (present === undefined || present.state === "removed") continue;
      const device: DeviceRecord = { ...present, state: "removed", decommissionedAt: revision };
      await journalAndApply({ kind: "device", body: { device, actor, key: `${key}/${id}` } });
    }
  }

  /** The devices with the same name or address. */
  async function rivalsOf(device: DeviceRecord): Promise<readonly DeviceRecord[]> {
    const { devices } = await graph.catalog();
    return [devices.withName(device.name) ?? [], devices.at(device)].flat();
  }

  const writes: StoreWrites = {
    putDevice: ({ device, actor, key }) =>
      once({ kind: "device", key }, async () => {
        const others = await rivalsOf(device);
        refuseTakenName(others, device);
        refuseTakenAddress(others, device);
        return { kind: "device", body: { device, actor, key } };
      }),

    updateDevice: ({ id, set, actor, key }) =>
      once({ kind: "device", key }, async () => {
        const present = await reads.device(id);
        if (present?.id !== id) throw new StoreError("unknown-device", `there is no device ${id}`, { device: id });
        const device: DeviceRecord = withFormerNames({ ...present, ...set, id }, present);
        const others = await rivalsOf(device);
        refuseTakenName(others, device);
        // Where two have one address from earlier versions, everything else of them can be set.
        if (device.host !== present.host || device.port !== present.port || present.state === "removed")
          refuseTakenAddress(others, device);
        const changes = metadataChanges(present, device);
        return {
          kind: "device",
          body: { device, actor, key, ...(changes.length > 0 && { changes: changesText(changes) }) },
        };
      }),

    commitRevision: async ({ body, key, actor, cause, columns, statusesAt, staleReasons }) => {
      // Stored while earlier writes still run; the place in the queue is that of the call.
      const stored = storedBody(body, cause.kind, columns).then(async (content) => {
        const text = await canonicalJsonInTurns(content);
        options.space.requireToFinish();
        return { content, digest: await documents.put(text) };
      });
      stored.catch(() => undefined);
      return writing(async () => {
        const answered = await reads.answerTo("revision", key);
        if (answered !== undefined) {
          await removeDevices(body, { revision: Number(answered), actor, key });
          return { revision: Number(answered), alreadyThere: true };
        }
        const reasons = (await staleReasons?.()) ?? [];
        if (reasons.length > 0) throw new StoreError("stale-basis", reasons.join("; "), { reasons });
        await refuseBadBody(body);
        await refuseStaleBasis(body.basis);
        if (statusesAt !== undefined) await refuseStaleStatuses(body, statusesAt);
        const { content, digest } = await stored;
        const revision = (await reads.currentRevision()) + 1;
        const devices = body.devices.map((writes) => writes.device).sort();
        await journalAndApply(
          { kind: "revision", body: { revision, actor, cause, key, body: digest, devices } },
          content,
        );
        await removeDevices(body, { revision, actor, key });
        return { revision, alreadyThere: false };
      });
    },

    putPlan: ({ plan, state }) =>
      once(undefined, async () => {
        const present = await reads.plan(plan.plan);
        if (present === undefined) return { kind: "plan", body: { event: "created", plan, state } };
        if (present.plan.digest === plan.digest) return undefined;
        throw new StoreError("key-conflict", `plan ${plan.plan} already exists with a different digest`, {
          plan: plan.plan,
        });
      }),

    recordPlanState: (entry) =>
      once(undefined, async () => {
        const present = await planOrRefuse(entry.plan);
        if (present.state === entry.state) return undefined;
        refuseState(entry.plan, present.state, entry.state);
        return { kind: "plan", body: { event: "state", ...entry } };
      }),

    recordApproval: ({ isDeferred = false, ...approval }) =>
      once({ kind: "approval", key: approval.key }, async () => {
        const { plan, state } = await planOrRefuse(approval.plan);
        if (plan.digest !== approval.digest) {
          throw new StoreError("wrong-digest", `the approval does not match the digest of plan ${plan.plan}`, {
            plan: plan.plan,
          });
        }
        if (state !== "waiting")
          throw new StoreError("wrong-state", `plan ${plan.plan} is ${state}, not waiting`, { plan: plan.plan, state });
        if (approval.expires !== undefined && approval.expires <= clock().getTime()) {
          throw new StoreError("wrong-state", `the approval of plan ${plan.plan} has expired`, {
            plan: plan.plan,
            state: "expired",
          });
        }
        const given = givenApprovals(await reads.approvals(plan.plan));
        if (given.some(({ approver }) => approver === approval.approver)) return undefined;
        const next = stateWith(plan, given, approval);
        return { kind: "approval", body: { ...approval, state: isDeferred && next === "applying" ? "held" : next } };
      }),

    renewApproval: (approval) =>
      once({ kind: "approval", key: approval.key }, async () => {
        const { plan } = approval;
        const { state } = await planOrRefuse(plan);
        if (state !== "partial") throw new StoreError("wrong-state", `plan ${plan} is ${state}`, { plan, state });
        return { kind: "approval", body: { ...approval, isRenewal: true } };
      }),

    recordRefusal: (refusal) =>
      once({ kind: "refusal", key: refusal.key }, () => Promise.resolve({ kind: "refusal", body: refusal })),

    recordChange: (entry) =>
      grouped(`change ${changeEntryId(entry)}`, async () =>
        (await reads.planIndex()).events.has(entry) ? undefined : { kind: "change", body: entry },
      ),

    async decide({ transaction, value, deadline }) {
      let decided = value;
      await grouped(`decision ${transaction}`, async () => {
        const stands = await reads.decision(transaction);
        const late = value === "confirm" && deadline !== undefined && clock().getTime() > deadline;
        decided = stands?.value ?? (late ? "abort" : value);
        if (stands !== undefined) return undefined;
        return { kind: "decision", body: { transaction, value: decided, asked: value, deadline } };
      });
      return decided;
    },

    recordOutcome: (outcome) =>
      grouped(`outcome ${outcome.key}`, async () => {
        if ((await reads.answerTo("outcome", outcome.key)) !== undefined) return undefined;
        await planOrRefuse(outcome.plan);
        return { kind: "outcome", body: outcome };
      }),

    recordCondition: (asked) =>
      grouped(`condition ${conditionId(asked.subject, asked.type)}`, async () => {
        const condition = withoutFalseSync(asked, options.isUnresolved);
        const present = await reads.condition(condition.subject, condition.type);
        if (present !== undefined) {
          const { time: _time, record: _record, describes: _describes, ...stored } = present;
          if (canonicalJson(stored) === canonicalJson(condition)) return undefined;
        }
        return { kind: "condition", body: condition };
      }),
  };
  return { writes, exclusive, writing, rebuild: rebuildBesideWrites, record: journalAndApply };
}

/** What the plan is after one more approval. Throws `wrong-approver` where that brings it no closer to what it needs. */
function stateWith(
  { plan, approval }: PlanRecord,
  given: ReturnType<typeof givenApprovals>,
  { approver, hold, groups = [], teamsOnly }: Omit<ApprovalEntry, "state">,
): NonNullable<ApprovalEntry["state"]> {
  const needs = approval ?? ONE_APPROVAL;
  const own = { approver, hold, groups, teamsOnly };
  if (!isNeeded(needs, given, own))
    throw new StoreError("wrong-approver", notNeededText(plan, needs, given, approver), { plan });
  return stateAfter(needs, [...given, own]);
}

/** Whatever a read shows, a device is not in sync while a transaction on it is unresolved. */
function withoutFalseSync(condition: ConditionEntry, isUnresolved: WritesOptions["isUnresolved"]): ConditionEntry {
  const { subject, type, status } = condition;
  if (type !== "InSync" || status !== "true" || subject.kind !== "device" || !isUnresolved(subject.id))
    return condition;
  return {
    ...condition,
    status: "unknown",
    reason: "OutcomeUnknown",
    message: "a transaction on the device is unresolved",
  };
}

function withFormerNames(device: DeviceRecord, before: DeviceRecord): DeviceRecord {
  if (device.name === before.name) return device;
  return { ...device, formerNames: [...new Set([...(before.formerNames ?? []), before.name])] };
}

function refuseState(plan: string, from: PlanState, to: PlanState): void {
  if (mayFollow(from, to)) return;
  throw new StoreError("wrong-state", `plan ${plan} is ${from}; it cannot become ${to}`, { plan, state: from });
}

function refuseTakenName(others: readonly DeviceRecord[], device: DeviceRecord): void {
  if (device.state === "removed") return;
  const taken = others.find((other) => other.name === device.name && other.id !== device.id);
  if (taken === undefined) return;
  throw new StoreError("name-taken", `another device (${taken.id}) already has the name ${device.name}`, {
    name: device.name,
    device: taken.id,
  });
}

function refuseTakenAddress(others: readonly DeviceRecord[], device: DeviceRecord): void {
  if (device.state === "removed") return;
  const taken = deviceAt(others, device, device.id);
  if (taken === undefined) return;
  const address = `${device.host}:${String(device.port)}`;
  throw new StoreError("address-taken", `device ${taken.name} already has the address ${address}`, {
    device: taken.id,
  });
}
