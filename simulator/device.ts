import type { XmlElement } from "../codec/xml/xml-element.ts";
import { formatInstancePath } from "../model/path.ts";
import type { Schema } from "../model/schema.ts";
import { type DataTree, emptyTree } from "../model/tree.ts";
import { type ApplyOptions, applyEdit } from "./datastore/apply-edit.ts";
import { checkAgainst, checkTree } from "./datastore/check-tree.ts";
import {
  type CommitInput,
  type DatastoreName,
  type DatastoreRules,
  type Datastores,
  type EditResult,
  type Transition,
  cancelCommit,
  changeDatastore,
  changeOutOfBand,
  commit,
  confirmWrite,
  endSession,
  expire,
  initialDatastores,
  reboot,
  writeRunning,
} from "./datastore/datastores.ts";
import { type EditNode, type EditOperation, effectiveEdits } from "./datastore/edit.ts";
import { duplicateEntries } from "./datastore/duplicate-entries.ts";
import { withLearnedEntries } from "./datastore/learned-entries.ts";
import { type Mirror, mirrorEdits } from "./datastore/mirrors.ts";
import type { ModuleLibrary } from "./datastore/module-library.ts";
import type { Quirk } from "./datastore/quirks.ts";
import { deleteWhereWhenFails } from "./datastore/when-deletion.ts";
import { kept } from "./datastore/with-defaults.ts";
import type { DeviceEvent, DeviceEventKind } from "./device-event.ts";
import type { SessionInfo } from "./device-state.ts";
import type { RecordedConfig } from "./families/recorded-config.ts";
import { finishByFaults, refusedEdits, showByFaults } from "./faults/device-faults.ts";
import type { Fault } from "./faults/faults.ts";
import { storedByHabits } from "./faults/write-habits.ts";
import { EffectiveConfig } from "./operational/effective-config.ts";
import type { SimulatedNetwork } from "./operational/network.ts";
import { OperationalState } from "./operational/operational-state.ts";
import type { StateLeaf } from "./operational/state-tree.ts";
import type { SessionId } from "./protocols/netconf/netconf-names.ts";
import type { DeviceOffer } from "./protocols/netconf/offer.ts";
import { readEdit } from "./protocols/netconf/read-edit.ts";
import { type RpcError, protocolError } from "./rpc-error.ts";

/** The time of the device. `schedule` calls back once after about that many milliseconds (below 2^31), unless what it returns is called. */
export interface Clock {
  readonly now: () => number;
  readonly schedule: (milliseconds: number, callback: () => void) => () => void;
}

/** Timers cannot wait longer; a confirm-timeout can. */
const maxTimerMs = 2 ** 31 - 1;

/** One data node that a client asked to change, whether or not the device accepted it. */
export interface ReceivedEdit {
  readonly datastore: DatastoreName;
  readonly operation: EditOperation;
  readonly path: string;
  readonly value: string | undefined;
}

interface Change {
  readonly session: SessionId;
  readonly target: DatastoreName;
  readonly test: "test-then-set" | "set" | "test-only";
}

export interface WriteRequest {
  /** Applied in order, all or nothing. */
  readonly edits: readonly EditNode[];
  /** Roll back after the time-out unless `confirm` is called with this id. */
  readonly confirmed?: { readonly id: string; readonly timeoutMs: number };
}

export interface OutsideEditOptions {
  /** Default: running. */
  readonly datastore?: "running" | "candidate";
  /** Default: respected. */
  readonly locks?: "respected" | "ignored";
}

/** A session as the device sees it. `end` closes its transport. */
export interface DeviceSession extends SessionInfo {
  readonly end: () => void;
}

export interface DeviceOptions {
  readonly schema: Schema;
  readonly library: ModuleLibrary;
  readonly offer: DeviceOffer;
  readonly capabilities: readonly string[];
  readonly recording: RecordedConfig | undefined;
  readonly skippedMusts?: RegExp | undefined;
  readonly mirrors: readonly Mirror[];
  readonly quirks: readonly Quirk[];
  readonly network?: SimulatedNetwork | undefined;
  readonly fixedState?: readonly StateLeaf[] | undefined;
  readonly stateDelayMs?: number | undefined;
  readonly clock: Clock;
  readonly onEdit: (edit: ReceivedEdit) => void;
}

/**
 * One simulated device: its datastores, its sessions and its clock. Operations are carried out one at a time and at once; whatever takes time
 * on the wire is the sessions' business. Operations return their errors; none means success.
 */
export class Device {
  readonly schema: Schema;
  readonly offer: DeviceOffer;
  readonly capabilities: readonly string[];
  readonly library: ModuleLibrary;
  readonly rules: DatastoreRules;
  readonly recording: RecordedConfig | undefined;
  readonly #mirrors: readonly Mirror[];
  readonly #listeners = new Set<(event: DeviceEvent) => void>();
  readonly #onEdit: (edit: ReceivedEdit) => void;
  readonly #clock: Clock;
  readonly #operational: OperationalState;
  readonly #effective: EffectiveConfig;
  readonly #sessions = new Map<SessionId, DeviceSession>();
  #lastSession: SessionId = 0;
  #reads = 0;
  #changedAt: number;
  #state: Datastores;
  #cancelTimer: (() => void) | undefined;

  constructor(options: DeviceOptions) {
    this.schema = options.schema;
    this.offer = options.offer;
    this.library = options.library;
    this.#onEdit = options.onEdit;
    this.#clock = options.clock;
    this.#changedAt = options.clock.now();
    this.capabilities = options.capabilities;
    this.recording = options.recording;
    this.#mirrors = options.mirrors;
    const recorded = options.recording?.tree;
    this.rules = {
      quirks: new Set(options.quirks),
      check:
        recorded === undefined
          ? (tree) => checkTree(tree, options.skippedMusts)
          : checkAgainst(recorded, options.skippedMusts),
    };
    this.#state = initialDatastores(recorded ?? emptyTree(options.schema), options.offer);
    this.#effective = new EffectiveConfig(options.stateDelayMs);
    this.#operational = new OperationalState(
      () => this.#effective.at(this.#clock.now(), this.datastores.running),
      options.network,
      options.fixedState,
      options.stateDelayMs,
    );
  }

  /** When running last changed. */
  get changedAt(): number {
    return this.#changedAt;
  }

  /** Gives the device its first configuration, in all its datastores. Returns what is wrong with it; then nothing is stored. */
  load(config: readonly XmlElement[]): readonly RpcError[] {
    const { tree, errors } = this.treeOf(config);
    const all = errors.length > 0 ? errors : checkTree(tree);
    if (all.length === 0) this.#state = initialDatastores(tree, this.offer);
    return all;
  }

  get datastores(): Datastores {
    this.#expire(this.#clock.now());
    return this.#state;
  }

  open(session: Pick<DeviceSession, "user" | "end">): SessionId {
    this.#lastSession += 1;
    const id = this.#lastSession;
    this.#sessions.set(id, { ...session, id, since: new Date(this.#clock.now()).toISOString() });
    return id;
  }

  sessions(): readonly SessionInfo[] {
    return [...this.#sessions.values()].map(({ id, user, since }) => ({ id, user, since }));
  }

  /** Has to be called for every session that was opened, however it ended; more than once does no harm. */
  close(session: SessionId): void {
    if (!this.#sessions.delete(session)) return;
    const before = this.datastores;
    this.#becomes(endSession(before, this.rules, session));
    if (before.pending !== undefined && this.#state.pending === undefined) this.#emit("session-end", session);
  }

  kill(session: SessionId, victim: SessionId): readonly RpcError[] {
    const target = this.#sessions.get(victim);
    if (target === undefined || victim === session) {
      const info = [{ name: "bad-element", text: "session-id" }];
      return [protocolError("invalid-value", `there is no other session ${String(victim)}`, { info })];
    }
    this.close(victim);
    target.end();
    return [];
  }

  /** Calls the listener after each event, until the returned function is called. */
  subscribe(listener: (event: DeviceEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** A datastore as a client sees it, without defaults. */
  read(datastore: DatastoreName, faults: readonly Fault[]): DataTree {
    this.#reads += 1;
    const tree = showByFaults(this.datastores[datastore] ?? emptyTree(this.schema), faults, this.#reads);
    return this.rules.quirks.has("learned-entries-in-config") ? withLearnedEntries(tree) : tree;
  }

  /** A configuration from `read`, with the device's operational state merged in. */
  withState(config: DataTree): DataTree {
    return this.#operational.addTo(config);
  }

  edit(
    request: Change & Pick<ApplyOptions, "errorOption"> & Pick<WriteRequest, "edits">,
    faults: readonly Fault[],
  ): readonly RpcError[] {
    const refused = this.#receive(request.target, request.edits, faults);
    if (refused.length > 0) return refused;
    return this.#change(request, (tree) => this.applied(tree, request.edits, request.errorOption), faults);
  }

  replace(request: Omit<Change, "test"> & { readonly tree: DataTree }, faults: readonly Fault[]): readonly RpcError[] {
    return this.#change({ ...request, test: "set" }, () => ({ tree: request.tree, errors: [] }), faults);
  }

  commit(request: Pick<CommitInput, "session" | "mode" | "persistId">, faults: readonly Fault[]): readonly RpcError[] {
    const before = this.datastores;
    const finish = (tree: DataTree): DataTree => this.#finished(tree, faults);
    const errors = this.take(commit(before, this.rules, { ...request, now: this.#clock.now(), finish }));
    if (errors.length > 0) return errors;
    if (request.mode.kind === "confirmed") this.#emit("confirmed-commit", request.session);
    else if (before.pending !== undefined) this.#emit("confirm", request.session);
    else if (before.running !== this.#state.running) this.#emit("commit", request.session);
    return [];
  }

  /** Writes running without a session, as gNMI and RESTCONF do. Fails with in-use during a lock or a confirmed commit. */
  write({ edits, confirmed }: WriteRequest, faults: readonly Fault[]): readonly RpcError[] {
    const refused = this.#receive("running", edits, faults);
    if (refused.length > 0) return refused;
    const timer = confirmed && { persist: confirmed.id, deadline: this.#clock.now() + confirmed.timeoutMs };
    const edit = (tree: DataTree): EditResult => this.#finishedEdit(this.applied(tree, edits), faults);
    const errors = this.take(writeRunning(this.datastores, this.rules, { edit, timer }));
    if (errors.length === 0) this.#emit(confirmed === undefined ? "commit" : "confirmed-commit");
    return errors;
  }

  /** Confirms a `write`. Like `cancel`, fails with operation-failed if nothing is pending, invalid-value for another id. */
  confirm(id: string): readonly RpcError[] {
    const errors = this.take(confirmWrite(this.datastores, this.rules, id));
    if (errors.length === 0) this.#emit("confirm");
    return errors;
  }

  cancel(persistId: string | undefined, session: SessionId = 0): readonly RpcError[] {
    const errors = this.take(cancelCommit(this.datastores, this.rules, { session, persistId }));
    if (errors.length === 0) this.#emit("cancel", session);
    return errors;
  }

  /** Copies running to startup. */
  save(session: SessionId = 0): readonly RpcError[] {
    return this.replace({ session, target: "startup", tree: this.datastores.running }, []);
  }

  /** An out-of-band change, given as the content of an edit-config's `<config>`. */
  editOutside(config: readonly XmlElement[], options: OutsideEditOptions): readonly RpcError[] {
    const { datastore = "running", locks = "respected" } = options;
    const read = readEdit(this.schema, config, "merge");
    if (read.errors.length > 0) return read.errors;
    const edit = (tree: DataTree): EditResult => this.applied(tree, read.edits);
    const errors = this.take(changeOutOfBand(this.datastores, this.rules, { target: datastore, locks, edit }));
    if (errors.length === 0 && datastore === "running") this.#emit("out-of-band");
    return errors;
  }

  /** Rolls back a pending confirmed commit as if its time were over. */
  fireTimer(): void {
    this.#expire(Number.POSITIVE_INFINITY);
  }

  /** Restarts: all sessions end, and what was neither confirmed nor saved is gone. */
  reboot(): void {
    this.#becomes(reboot(this.#state, this.offer));
    this.#endSessions();
    this.#emit("reboot");
  }

  /** Ends all sessions and the timer. */
  stop(): void {
    this.#operational.stop();
    this.#endSessions();
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  /** The configuration that the children of a `<config>` element describe by themselves. */
  treeOf(config: readonly XmlElement[]): EditResult {
    const { edits, errors } = readEdit(this.schema, config, "merge");
    if (errors.length > 0) return { tree: emptyTree(this.schema), errors };
    return this.applied(emptyTree(this.schema), edits);
  }

  /** The result of edits on a tree; stores nothing. */
  applied(
    tree: DataTree,
    edits: readonly EditNode[],
    errorOption: ApplyOptions["errorOption"] = "rollback-on-error",
  ): EditResult {
    const { basicMode } = this.offer.withDefaults;
    const { quirks } = this.rules;
    const { tree: edited, errors } = applyEdit(tree, edits, { errorOption, basicMode, quirks });
    const duplicates = quirks.has("no-duplicate-filter-entries") ? duplicateEntries(tree, edited) : [];
    if (duplicates.length > 0) return { tree, errors: [...errors, ...duplicates] };
    const deletes = errors.length === 0 && !quirks.has("no-implicit-deletes");
    const settled = deletes ? deleteWhereWhenFails(tree, edited, edits) : edited;
    const mirrored = this.#mirrors.flatMap((mirror) => mirrorEdits(mirror, tree, settled));
    return { errors, tree: kept(applyEdit(settled, mirrored, { errorOption, basicMode }).tree, basicMode) };
  }

  /** Stores the result of a transition of `datastores`. */
  take({ state, errors }: Transition): readonly RpcError[] {
    this.#becomes(state);
    return errors;
  }

  #receive(datastore: DatastoreName, edits: readonly EditNode[], faults: readonly Fault[]): readonly RpcError[] {
    const effective = edits.flatMap(effectiveEdits);
    for (const edit of effective) {
      const value = "value" in edit ? edit.value?.text : undefined;
      this.#onEdit({ datastore, operation: edit.operation, path: formatInstancePath(edit.path), value });
    }
    return refusedEdits(this.schema, effective, faults);
  }

  #finished(tree: DataTree, faults: readonly Fault[]): DataTree {
    const stored = storedByHabits(this.#state.running, tree, faults);
    return kept(finishByFaults(stored, faults), this.offer.withDefaults.basicMode);
  }

  #finishedEdit(edited: EditResult, faults: readonly Fault[]): EditResult {
    return edited.errors.length > 0 ? edited : { errors: [], tree: this.#finished(edited.tree, faults) };
  }

  #change(change: Change, apply: (tree: DataTree) => EditResult, faults: readonly Fault[]): readonly RpcError[] {
    const before = this.datastores;
    const edit = (tree: DataTree): EditResult =>
      change.target === "running" ? this.#finishedEdit(apply(tree), faults) : apply(tree);
    const errors = this.take(changeDatastore(before, this.rules, { ...change, edit }));
    if (before.running !== this.#state.running) this.#emit("commit", change.session);
    if (change.target === "startup" && errors.length === 0) this.#emit("save", change.session);
    return errors;
  }

  #expire(now: number): void {
    const next = expire(this.#state, now);
    if (next === this.#state) return;
    this.#becomes(next);
    this.#emit("timeout");
  }

  #emit(kind: DeviceEventKind, session: SessionId = 0): void {
    const event = { kind, session, at: this.#clock.now(), running: this.#state.running };
    for (const listener of this.#listeners) listener(event);
  }

  /** Takes the next state and sets the timer of what is pending in it. */
  #becomes(state: Datastores): void {
    const before = this.#state.pending;
    if (state.running !== this.#state.running) {
      this.#changedAt = this.#clock.now();
      this.#effective.noteReplaced(this.#state.running, this.#changedAt);
    }
    this.#state = state;
    if (state.pending?.deadline !== before?.deadline) this.#setTimer();
  }

  #setTimer(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    const { pending } = this.#state;
    if (pending === undefined) return;
    const wait = Math.min(maxTimerMs, Math.max(0, pending.deadline - this.#clock.now()));
    this.#cancelTimer = this.#clock.schedule(wait, () => {
      this.#expire(this.#clock.now());
      // A timer may end a little early, or at its longest before the time is over.
      this.#setTimer();
    });
  }

  #endSessions(): void {
    for (const { id, end } of [...this.#sessions.values()]) {
      this.close(id);
      end();
    }
  }
}
