/** Makes a version of each read that differs from the one before. The worker does not wait for it. */
import type { VersionAuthor } from "../../../contract/api/running/views.ts";
import type { KeptRead, ReadReport } from "../../../contract/read-report.ts";
import { isOutOfSpace } from "../../../graph/disk/free-space.ts";
import type { StoredConfiguration, StoredVersion } from "../../../graph/running/segment.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { SecretError } from "../../../runtime/secrets/secrets.ts";
import { isDefect } from "../../base/defect.ts";
import { UntranslatableError } from "../dialects/translate.ts";
import { readSection } from "../../base/stored/plan-document.ts";
import type { ServerContext } from "../server-context.ts";
import { compareContents } from "./compare-contents.ts";
import type { ChangeSize } from "./version-change.ts";
import { versionCredit } from "./version-credit.ts";
import { wholeContent } from "./version-content.ts";
import { lastReadOf, platformOf } from "./versions.ts";

interface Read extends ReadReport {
  readonly time: string;
  /** The user that a notification named. */
  readonly notified: string | undefined;
}

interface WholeRead extends Read {
  readonly kept: KeptRead;
}

export function recordRead(context: ServerContext, report: ReadReport): void {
  const { store, readMemory } = context;
  const memory = readMemory.of(report.device);
  const started = performance.now() - report.ageMs;
  // Two workers read at once, and the later read has been reported already.
  if (started < (memory.started ?? -Infinity)) return;
  memory.started = started;
  const { editor } = memory;
  if (editor !== undefined && editor.at <= started) memory.editor = undefined;
  const read = { ...report, time: new Date(store.clock.history().now).toISOString(), notified: editor?.user };
  store.running.enqueue(report.device, () =>
    record(context, read).catch((error: unknown) => {
      noteMissed(context, read, error);
    }),
  );
}

async function record(context: ServerContext, read: Read): Promise<void> {
  const { device, kept, time } = read;
  const { versions, reads } = context.store.running;
  if (kept === undefined) throw new Error("the device worker could not store the unmanaged nodes");
  const memory = context.readMemory.of(device);
  const latest = await versions.latest(device);
  const identity = identityOf({ ...kept, device });
  if (latest === undefined || (identity !== identityOf(latest) && identity !== memory.same)) {
    memory.same = undefined;
    await context.readMemory.comparisons.run(1, () => addIfChanged(context, { ...read, kept }, latest));
    memory.same = identity;
  }
  memory.planned = undefined;
  const { model, release, change } = kept.facts;
  const version = (await versions.latest(device))?.version;
  reads.update(device, { version, readAt: time, missed: undefined, model, release, change });
}

function identityOf({ moduleSet, content, deactivated, unmanaged }: StoredConfiguration): string {
  return JSON.stringify([moduleSet, content, deactivated, unmanaged?.map(({ hmac }) => hmac)]);
}

async function addIfChanged(context: ServerContext, read: WholeRead, latest: StoredVersion | undefined): Promise<void> {
  const { store } = context;
  const { versions, reads } = store.running;
  const { device, time, source, lost } = read;
  const { facts, ...kept } = read.kept;
  const configuration = { ...kept, device };
  const size = latest === undefined ? {} : await changeSince(context, latest, configuration);
  if (size === undefined) {
    // An opaque secret may have changed although no comparison shows it, so a restore needs its newest form.
    if (latest?.moduleSet !== kept.moduleSet || latest.content !== kept.content) await versions.restate(configuration);
    return;
  }
  const record = await context.device(device);
  const missed = (reads.all.get(device)?.missed?.count ?? 0) + lost;
  await versions.append({
    ...configuration,
    name: record.name,
    time,
    since: latest && (await lastReadOf(store, latest)),
    source,
    ...(await versionCredit(context, await authorOf(context, read))),
    ...size,
    ...(missed > 0 && { missed }),
    ...(await platformOf(store, record, facts)),
  });
}

/** Undefined if nothing changed. A version that can no longer be read must not keep later ones from being made. */
async function changeSince(
  context: ServerContext,
  latest: StoredVersion,
  read: StoredConfiguration,
): Promise<Partial<ChangeSize> | undefined> {
  const before = await wholeContent(context, latest).catch((error: unknown) => {
    if (isLostDocument(error) || error instanceof SecretError || error instanceof UntranslatableError) return undefined;
    throw error;
  });
  return before === undefined ? {} : compareContents(context.read, before, await wholeContent(context, read));
}

async function authorOf(context: ServerContext, read: WholeRead): Promise<VersionAuthor> {
  const { store, readMemory } = context;
  const { planned } = readMemory.of(read.device);
  const { plan = await applyingPlan(context, read), undo } = planned?.content === read.kept.content ? planned : read;
  const user = plan === undefined ? undefined : (await store.plan(plan))?.plan.author;
  if (plan !== undefined && user !== undefined) return { kind: "plan", plan, user, ...(undo && { undo }) };
  const { user: editor, change } = read.kept.facts;
  // A device that still reports the same edit has changed in another way, such as by a reload.
  const isNewEdit = change === undefined || change !== store.running.reads.all.get(read.device)?.change;
  const named = (isNewEdit ? editor : undefined) ?? read.notified;
  return named === undefined ? { kind: "unknown" } : { kind: "device", user: named };
}

/** A check may read the change of a plan before the plan verifies it. The plan's own reads say whether it has written. */
async function applyingPlan(
  { store }: ServerContext,
  { device, source, kept }: WholeRead,
): Promise<string | undefined> {
  const open = store.transactions.unresolved(device);
  if (source === "apply" || open === undefined || open.progress.state === "intended") return undefined;
  const { expectedState } = await readSection(store, open.progress.section);
  return expectedState === kept.content ? open.record.plan : undefined;
}

function noteMissed({ store, readMemory, logDefect }: ServerContext, read: Read, error: unknown): void {
  const { device, time, lost, kept, plan, undo } = read;
  const { reads } = store.running;
  if (isDefect(error)) logDefect(error);
  if (plan !== undefined && kept !== undefined) readMemory.of(device).planned = { plan, undo, content: kept.content };
  const count = (reads.all.get(device)?.missed?.count ?? 0) + lost + 1;
  const reason = isOutOfSpace(error) ? "the disk of the Tenure server was full" : errorMessage(error);
  reads.update(device, { missed: { count, time, reason } });
}
