/** The write primitives over NETCONF (RFC 6241): through the candidate if there is one, otherwise on running. */
import { xmlElement, xmlTextElement } from "../../codec/xml/xml-element.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { Operation } from "../../plan/operation.ts";
import { explicitDeletes } from "../../plan/render/explicit-deletes.ts";
import { withImplicitAppends } from "../../plan/render/implicit-appends.ts";
import { movedEntries } from "../../plan/render/moved-entries.ts";
import { type EditConfig, renderEditConfig } from "../../plan/render/render-edit-config.ts";
import { type DeviceReport, ProviderError, ProviderErrorCode, isProviderError, lockOwner } from "../error.ts";
import { checkSaveResult } from "../save-result.ts";
import type {
  Candidate,
  Change,
  ConfirmedCommit,
  DatastoreLocks,
  DeviceWriter,
  LockTarget,
  PendingCommitReply,
  Saving,
  WriteReply,
} from "../write.ts";
import type { NetconfSession } from "./client/netconf-session.ts";
import * as rpc from "./client/operations.ts";
import { inDeviceDialect, readDatastore } from "./read-datastore.ts";
import { deviceSessions } from "./device-sessions.ts";

interface Target {
  readonly session: NetconfSession;
  readonly profile: DeviceProfile;
}

/** Undefined: the server advertises neither :candidate nor :writable-running. */
export function netconfWriter(session: NetconfSession, profile: DeviceProfile): DeviceWriter | undefined {
  const { capabilities } = session;
  const target: Target = { session, profile };
  const readStartup: DeviceWriter["readStartup"] = (schema) => readDatastore(session, profile, "startup", schema);
  const common = {
    check: (change: Change): void => void render(target, change),
    locks: locksOf(target),
    sessions: deviceSessions(session),
    saving: savingOf(target),
    ...(capabilities.startup ? { readStartup } : {}),
  };
  if (capabilities.candidate) {
    return {
      ...common,
      candidate: candidateOf(target),
      commit: (_change, timer) =>
        timer === undefined
          ? rpc.commit(session)
          : rpc.confirmedCommit(session, {
              timeoutSeconds: timer.seconds,
              ...(timer.id === undefined ? {} : { persist: timer.id }),
            }),
      ...(capabilities.confirmedCommit === undefined ? {} : { confirmedCommit: confirmedCommitOf(target) }),
    };
  }
  if (!capabilities.writableRunning) return undefined;
  return {
    ...common,
    commit: (change) => editRunning(target, change),
    canStopHalfway: (change) =>
      !capabilities.rollbackOnError ||
      render(target, { ...change, operations: withExplicitDeletes(change) }).length > 1,
  };
}

function locksOf({ session, profile }: Target): DatastoreLocks {
  const wanted: readonly LockTarget[] = profile.locks ?? ["running", "candidate"];
  return {
    targets: [...new Set(session.capabilities.candidate ? wanted : wanted.map((): LockTarget => "running"))],
    async lock(target) {
      try {
        await rpc.lock(session, { target });
      } catch (error) {
        throw isProviderError(error) ? lockError(session, target, error) : error;
      }
    },
    async unlock(target) {
      await rpc.unlock(session, { target });
    },
  };
}

/** Separates the refusals that waiting can cure from those that need another profile. */
function lockError(session: NetconfSession, target: LockTarget, error: ProviderError): ProviderError {
  const { message, reports } = error;
  const holder = lockOwner(error);
  if (holder === session.sessionId || hasTag(error, "operation-not-supported")) {
    const usable = target === "running" && !session.capabilities.candidate ? "[]" : "[candidate]";
    const remedy = `the device does not grant this lock; set "locks" in its profile, for example locks: ${usable}`;
    return new ProviderError({ code: ProviderErrorCode.CapabilityMissing, message, reports, remedy });
  }
  if (holder !== undefined) {
    const owner = holder === 0 ? "outside NETCONF, for example by a CLI user" : `by session ${holder}`;
    return new ProviderError({ code: error.code, message, reports, remedy: `${target} is locked ${owner}` });
  }
  // RFC 6241, 7.5 names no error-tag for a modified candidate; netopeer2 uses this one.
  return hasTag(error, "operation-failed")
    ? new ProviderError({ code: ProviderErrorCode.FailedPrecondition, message, reports })
    : error;
}

function hasTag({ reports }: ProviderError, tag: string): boolean {
  return reports.some((report) => report.tag === tag);
}

function render({ session, profile }: Target, { base: { tree }, operations, reveal }: Change): readonly EditConfig[] {
  const sent = withImplicitAppends(tree, operations);
  const edits = renderEditConfig(tree.schema, sent, {
    reveal,
    removedLeafs: profile.removedLeafs,
    insertAttributes: profile.insertAttributes,
    moved: movedEntries(tree, sent, profile.quirks.secrets),
  });
  if (edits.kind === "ok") return edits.value.map((edit) => inDeviceDialect(session, profile, edit));
  throw new ProviderError({
    code: ProviderErrorCode.InvalidArgument,
    message: `cannot write the change as edit-config for ${session.target}: ${edits.diagnostics.map((each) => each.message).join("; ")}`,
  });
}

function testOption(
  { session, profile }: Target,
  option: "set" | "test-then-set",
): Pick<rpc.EditConfigOptions, "testOption"> {
  const isUsed = profile.validation === "test-then-set" && session.capabilities.validate !== undefined;
  return isUsed ? { testOption: option } : {};
}

function candidateOf(target: Target): Candidate {
  const { session, profile } = target;
  return {
    read: (schema) => readDatastore(session, profile, "candidate", schema),
    async edit(change) {
      // Some servers keep implicitly deleted nodes in the candidate, and some fail on two cases of a choice in one edit.
      const removals = change.operations.flatMap(explicitDeletes);
      const edits = [...render(target, { ...change, operations: removals }), ...render(target, change)];
      const warnings: DeviceReport[] = [];
      for (const config of edits) {
        const test = testOption(target, config === edits.at(-1) ? "test-then-set" : "set");
        const reply = await rpc.editConfig(session, {
          target: "candidate",
          config,
          defaultOperation: "merge",
          ...test,
        });
        warnings.push(...reply.warnings);
      }
      return { warnings };
    },
    validate: () =>
      profile.validation === "validate" && session.capabilities.validate !== undefined
        ? rpc.validate(session, { source: "candidate" })
        : Promise.resolve({ warnings: [] }),
    async discard() {
      await rpc.discardChanges(session);
    },
  };
}

/** The tags for an edit that names a node whose `when` is false (RFC 7950, 8.3.1). */
const IMPLIED_DELETE_REFUSALS = ["bad-element", "unknown-element"];

/**
 * Implied deletes go in the same edit, which keeps the change atomic. A server that refuses that deletes those nodes by
 * itself, and gets the change without them. The old case of a choice is left out, since some fail on two cases in one edit.
 */
async function editRunning(target: Target, change: Change): Promise<WriteReply> {
  const operations = withExplicitDeletes(change);
  if (operations.length === change.operations.length) return sendEdits(target, change);
  try {
    return await sendEdits(target, { ...change, operations });
  } catch (refusal) {
    if (!isProviderError(refusal) || !IMPLIED_DELETE_REFUSALS.some((tag) => hasTag(refusal, tag))) throw refusal;
    return sendEdits(target, change).catch((error: unknown) => {
      const mayRemain = refusal.code === ProviderErrorCode.OutcomeUnknown && isProviderError(error);
      throw mayRemain && error.code !== refusal.code ? refusal : error;
    });
  }
}

function withExplicitDeletes(change: Change): readonly Operation[] {
  return change.operations.flatMap((operation) => [
    ...explicitDeletes(operation).filter((removal) => operation.op !== "create" || !isInCase(removal)),
    operation,
  ]);
}

function isInCase(removal: Operation): boolean {
  return removal.op === "delete" && removal.before.schema.cases.length > 0;
}

async function sendEdits(target: Target, change: Change): Promise<WriteReply> {
  const { session } = target;
  const options: Omit<rpc.EditConfigOptions, "config"> = {
    target: "running",
    defaultOperation: "merge",
    ...testOption(target, "test-then-set"),
    ...(session.capabilities.rollbackOnError ? { errorOption: "rollback-on-error" } : {}),
  };
  const warnings: DeviceReport[] = [];
  for (const [index, config] of render(target, change).entries()) {
    try {
      warnings.push(...(await rpc.editConfig(session, { ...options, config })).warnings);
    } catch (error) {
      if (index === 0 || !isProviderError(error)) throw error;
      const message = `${error.message}; earlier edits of the change are in effect`;
      throw new ProviderError({ code: ProviderErrorCode.OutcomeUnknown, message, reports: error.reports });
    }
  }
  return { warnings };
}

function confirmedCommitOf({ session }: Target): ConfirmedCommit {
  const confirm: ConfirmedCommit["confirm"] = (persistId) =>
    pendingReply(persistId === undefined ? rpc.commit(session) : rpc.confirmCommit(session, { persistId }));
  if (session.capabilities.confirmedCommit !== "1.1") return { persistent: false, confirm };
  return {
    persistent: true,
    confirm,
    cancel: (persistId) => pendingReply(rpc.cancelCommit(session, persistId === undefined ? {} : { persistId })),
  };
}

/** A persist-id that matches no pending commit is `invalid-value` (RFC 6241, 8.4.4.1 and 8.4.5.1). */
async function pendingReply(request: Promise<rpc.Acknowledged>): Promise<PendingCommitReply> {
  try {
    return { kind: "done", warnings: (await request).warnings };
  } catch (error) {
    if (isProviderError(error) && hasTag(error, "invalid-value"))
      return { kind: "not-pending", message: error.message };
    throw error;
  }
}

function savingOf({ session, profile }: Target): Saving {
  const { save = "if-advertised" } = profile;
  if (save === "by-commit") return { method: save };
  if (save === "none" || save === "not-needed") return { method: "none" };
  // Without a distinct startup datastore, running itself is persistent (RFC 8342, 5.1.3).
  if (save === "if-advertised" && !session.capabilities.startup) return { method: "by-commit" };
  if (typeof save === "string") return { method: "copy-config", save: () => rpc.copyToStartup(session) };
  const { namespace, input = {} } = save;
  const body = xmlElement({
    namespace,
    name: save.rpc.slice(save.rpc.indexOf(":") + 1),
    children: Object.entries(input).map(([name, value]) => xmlTextElement({ namespace, name }, value)),
  });
  return {
    method: "rpc",
    save: async () => {
      const { reply, warnings } = await rpc.invoke(session, body);
      checkSaveResult(session.target, profile, reply);
      return { warnings };
    },
  };
}
