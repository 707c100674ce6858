/** The rules by which the server finds a plan stale, the guards among them. Preflight and `staleBecause` both apply them. */
import type { ProposalDocument } from "../../../contract/documents.ts";
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { checkBasis } from "../../../services/ownership/basis.ts";
import { IMPORTED } from "../../devices/record-condition.ts";
import { rekeyStaleness } from "../../secrets/last-rotation.ts";
import { type GoalContext, changedWrite, hasChangedGoal } from "./changed-goals.ts";
import { lifecycleStaleness, removedReasons } from "../../devices/lifecycle/decommission-proposal.ts";
import { staleBecause } from "../guards.ts";
import { planCommit } from "../stored-plan.ts";
import { storedSection } from "../plan-document.ts";

export type StaleCause =
  | { readonly kind: "key-rotated" | "basis"; readonly device?: never; readonly text: string }
  | { readonly kind: "device-changed"; readonly device: string; readonly text: string }
  | { readonly kind: "import-failed" | "goal"; readonly device: string; readonly path?: string };

export type Causes = Promise<readonly StaleCause[]>;

interface StaleQuestion {
  readonly view: PlanView;
  readonly sections: readonly { readonly device: string; readonly section: string }[];
  /** The revision body, if it is still to be committed. */
  readonly body: string | undefined;
  /** Absent: all devices of the plan. */
  readonly devices?: readonly string[];
  /** Compares a stored read with the section. Preflight has a device worker compare a fresh one instead. */
  readonly checkRead?: (section: string) => Causes;
  /** May reuse a result while the desired state of the device, or without a device all desired state, is unchanged. */
  readonly reuse?: (device: string | undefined, compute: () => Causes, otherInputs?: string) => Causes;
}

/** Lazy, so that a caller who needs only the first causes does not pay for the rest. */
export async function* staleCauses(context: GoalContext, question: StaleQuestion): AsyncGenerator<StaleCause> {
  const { store } = context;
  const { view, sections, body, checkRead } = question;
  const reuse = question.reuse ?? ((_, compute) => compute());
  const { devices = sections.map(({ device }) => device) } = question;
  for (const text of await rekeyStaleness(store, view.opened, devices[0] ?? sections[0]?.device))
    yield { kind: "key-rotated", text };
  const pending = body === undefined ? undefined : await sharedDocument<RevisionBody>(context.read, body);
  const removed = pending === undefined ? [] : await lifecycleStaleness(store, pending);
  yield* basisCauses(removed);
  if (removed.length > 0) return;
  const change = body ?? (await assertedBody(context, view.plan));
  // A body that is committed needs its whole basis, whichever devices the transaction covers.
  const only = body === undefined && question.devices?.length !== 0 ? question.devices : undefined;
  const changed = change === undefined ? [] : await reuse(undefined, () => changedBasis(context, change, only));
  const commit = pending && (await planCommit(store, view.plan));
  // A body cannot be judged against a state that it no longer fits.
  const asked = changed.length > 0 ? { commit } : { commit, body: pending, plan: { record: view.plan, devices } };
  const reuseTexts = async (ask: () => Promise<readonly string[]>, key: string): Promise<readonly string[]> =>
    (await reuse(undefined, async () => basisCauses(await ask()), key)).flatMap((each) =>
      "text" in each ? each.text : [],
    );
  yield* basisCauses(await staleBecause(context, asked, question.reuse && reuseTexts));
  for (const device of devices) {
    for (const text of await removedReasons(store, [device])) yield { kind: "device-changed", device, text };
    if ((await store.condition({ kind: "device", id: device }, IMPORTED))?.status === "false")
      yield { kind: "import-failed", device };
    for (const { section } of entriesFor(sections, [device])) {
      if (checkRead !== undefined) yield* await checkRead(section);
      if (change === undefined) yield* await reuse(device, () => changedGoal(context, view.plan, section));
    }
  }
  yield* changed;
}

function basisCauses(reasons: readonly string[]): readonly StaleCause[] {
  return reasons.map((text) => ({ kind: "basis", text }));
}

/** The body of a change that only the devices lack. It is never committed, but holds only while its basis does. */
async function assertedBody({ read }: GoalContext, plan: PlanRecord): Promise<string | undefined> {
  if (plan.direction !== "change" || plan.proposal === undefined || plan.body !== undefined) return undefined;
  return (await sharedDocument<ProposalDocument>(read, plan.proposal)).body;
}

/** The basis of a revision body is the desired state that it was computed from. */
async function changedBasis({ store, read }: GoalContext, body: string, only: readonly string[] | undefined): Causes {
  const { basis: whole } = await sharedDocument<RevisionBody>(read, body);
  const basis = only === undefined ? whole : { ...whole, devices: entriesFor(whole.devices, only) };
  const state = await store.desiredState({
    devices: basis.devices.map((each) => each.device),
    services: basis.pools === undefined ? basis.services.map((each) => each.name) : "all",
  });
  return basisCauses(checkBasis(state, basis));
}

/**
 * An enforcing plan was approved for its whole goal, so any change counts. For a plan whose revision is already
 * committed, only a change at a path that it writes counts.
 */
async function changedGoal(context: GoalContext, { direction }: PlanRecord, digest: string): Causes {
  const section = await storedSection(context.store, digest);
  const { device } = section;
  if (direction === "enforce") return (await hasChangedGoal(context, section)) ? [{ kind: "goal", device }] : [];
  const path = await changedWrite(context, section);
  return path === undefined ? [] : [{ kind: "goal", device, path }];
}
