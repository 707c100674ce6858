/** Durable facts about a plan that its state does not hold. The stored format has no conditions of plans. */
import { digestOf } from "../canonical-json.ts";
import type { ConditionEntry } from "../journal/record.ts";

/**
 * `Spoiled`: it needs a new approval. `Overdue`: its approval expired before each device had it.
 * `Missed`: the window of its pull request ended before it was approved. The audit log copies these three.
 * `Stopped`: Tenure does not plan it again. `Cancelled`: a person has given it up. `Interrupted`: its workflow was lost.
 * `OutlastsPause`: its lasting approval outlasts a pause. Earlier releases told the operator that such a device gets nothing.
 * `WriteDropped`: desired state has dropped a part that a device lacks: a resource that waited, or a write that was lost.
 * `ReviewedAs`: of one approver, the digest of the earlier plan or the preview that this person saw.
 */
export type PlanFact =
  | "Spoiled"
  | "Overdue"
  | "Missed"
  | "Stopped"
  | "Cancelled"
  | "Interrupted"
  | "OutlastsPause"
  | "WriteDropped"
  | "ReviewedAs";

/** Of one device of a plan, which has applied it. `Unsaved`: no save has succeeded since. `Lost`: it has lost the change. */
export type WriteFactType = "Unsaved" | "Lost";

interface FactStore {
  condition(
    subject: ConditionEntry["subject"],
    type: string,
  ): Promise<Pick<ConditionEntry, "status" | "message"> | undefined>;
  recordCondition(condition: ConditionEntry): Promise<unknown>;
}

/** No service can have this name. */
export function planAsSubject(plan: string): ConditionEntry["subject"] {
  return { kind: "service", name: `plan/${plan}` };
}

/** The inverse of `planAsSubject`. */
export function planOfSubject(subject: ConditionEntry["subject"]): string | undefined {
  return subject.kind === "service" ? /^plan\/(.+)$/u.exec(subject.name)?.[1] : undefined;
}

/** The key of the facts about one device of a plan. */
export function deviceOfPlan(plan: string, device: string): string {
  return `${plan}/${device}`;
}

/** The key of the facts about one approver of a plan. A name may have any length and characters. */
export function approverOfPlan(plan: string, approver: string): string {
  return `${plan}/${digestOf(approver).slice(0, 32)}`;
}

/** The message of the fact, if the plan has it. */
export async function factOf(
  store: FactStore,
  plan: string,
  type: PlanFact | WriteFactType,
): Promise<string | undefined> {
  const condition = await store.condition(planAsSubject(plan), type);
  return condition?.status === "true" ? condition.message : undefined;
}

/** The first message stays, so that each is reported once. */
export async function recordFact(
  store: FactStore,
  plan: string,
  type: PlanFact | WriteFactType,
  message: string,
): Promise<void> {
  if ((await factOf(store, plan, type)) !== undefined) return;
  await write(store, plan, { type, status: "true", message: message.slice(0, 1000).replace(/\p{Cs}/gu, "\uFFFD") });
}

/** A person has started the plan again, so it is neither dismissed nor interrupted. */
export async function takeUpAgain(store: FactStore, plan: string): Promise<void> {
  for (const type of ["Cancelled", "Interrupted"] as const) await endFact(store, plan, type);
}

export async function endFact(store: FactStore, plan: string, type: PlanFact | WriteFactType): Promise<void> {
  if ((await factOf(store, plan, type)) !== undefined) await write(store, plan, { type, status: "false", message: "" });
}

async function write(
  store: FactStore,
  plan: string,
  fact: Pick<ConditionEntry, "type" | "status" | "message">,
): Promise<void> {
  const unsaid = { path: undefined, revision: undefined, observation: undefined };
  await store.recordCondition({ subject: planAsSubject(plan), ...fact, reason: fact.type, ...unsaid });
}
