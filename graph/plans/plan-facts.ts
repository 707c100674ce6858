/** Reads and records the facts about a plan. `journal/change-record.ts` lists their types. */
import { digestOf } from "../canonical-json.ts";
import type { FactKey, FactType } from "../journal/change-record.ts";
import type { PlanReads } from "../reads/plan-reads.ts";
import type { StoreWrites } from "../writes.ts";
import type { Fact } from "./change-events.ts";

type FactReader = Pick<PlanReads, "planIndex">;
type FactStore = FactReader & Pick<StoreWrites, "recordChange">;

/** The id of a plan, or a part of one. */
type FactSubject = string | Pick<FactKey, "plan" | "about">;

export function deviceOfPlan(plan: string, device: string): FactSubject {
  return { plan, about: device };
}

/** A name may have any length and characters. */
export function approverOfPlan(plan: string, approver: string): FactSubject {
  return { plan, about: digestOf(approver).slice(0, 32) };
}

function keyOf(subject: FactSubject, type: FactType): FactKey {
  return typeof subject === "string" ? { plan: subject, type } : { ...subject, type };
}

/** Also if it no longer holds. */
export async function storedFact(store: FactReader, subject: FactSubject, type: FactType): Promise<Fact | undefined> {
  return (await store.planIndex()).events.fact(keyOf(subject, type));
}

/** The message of the fact, if it holds. */
export async function factOf(store: FactReader, subject: FactSubject, type: FactType): Promise<string | undefined> {
  const fact = await storedFact(store, subject, type);
  return fact?.holds === true ? fact.message : undefined;
}

/** The first message stays, so that each is reported once. */
export async function recordFact(store: FactStore, subject: FactSubject, type: FactType, text: string): Promise<void> {
  if ((await factOf(store, subject, type)) !== undefined) return;
  const message = text.slice(0, 1000).toWellFormed();
  await store.recordChange({ event: "fact", ...keyOf(subject, type), holds: true, message });
}

export async function endFact(store: FactStore, subject: FactSubject, type: FactType): Promise<void> {
  if ((await factOf(store, subject, type)) === undefined) return;
  await store.recordChange({ event: "fact", ...keyOf(subject, type), holds: false, message: "" });
}

/** A person has started the plan again, so it is neither dismissed nor interrupted. */
export async function takeUpAgain(store: FactStore, plan: string): Promise<void> {
  for (const type of ["Cancelled", "Interrupted"] as const) await endFact(store, plan, type);
}
