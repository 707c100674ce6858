/** Approves, holds, releases, cancels and retries plans, alone or two at once, and judges the results. */
import type { DecisionAnswer, PlanDetail } from "../../contract/api/plans/views.ts";
import { compare } from "./compare.ts";
import { type Attempt, attemptFaults } from "./laws.ts";
import type { Plan } from "./plan.ts";
import { refusalOf } from "./product.ts";
import { hasExcuse, stalenessOf } from "./obstacles.ts";
import { CLI } from "./reference.ts";
import type { Condition } from "./steps.ts";
import { devicesOf } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

const DAY_MS = 24 * 60 * 60 * 1000;

const inDays = (days: number): string => new Date(Date.now() + days * DAY_MS).toISOString();
const unwritten = ({ writes, applied }: Plan): string[] => devicesOf(writes).filter((device) => !applied.has(device));

export async function approve({ product }: Trial, { id, digest, approvers }: Plan, terms: object = {}): Promise<void> {
  const people = approvers.length > 0 ? approvers : ["any"];
  for (const [index, group] of people.entries()) {
    const { state } = await product
      .as(`${group}-approver`)
      .post<DecisionAnswer>(`/plans/${id}/approve`, { digest, ...terms });
    expectNone(index < people.length - 1 && state !== "waiting" && [`plan law 4: ${state} before all have approved`]);
  }
}

/** A decision may be refused only if the model knows a reason. */
async function isAccepted(trial: Trial, plan: Plan, decision: Promise<unknown>, hasReason = false): Promise<boolean> {
  const refusal = await decision.then(() => undefined, refusalOf);
  if (refusal === undefined) return true;
  trial.note(`  refused: ${refusal.message}`);
  expectNone(!hasReason && !hasExcuse(trial.network, plan, undefined) && ["refused without a reason"]);
  return false;
}

/** Approves a waiting plan, releases a held one, or retries a failed one. False if that is refused. */
export async function start(trial: Trial, plan: Plan): Promise<boolean> {
  const { api } = trial.product;
  if (plan.state === "waiting") {
    trial.note(`approve ${trial.nameOf(plan)}`);
    return isAccepted(trial, plan, approve(trial, plan));
  }
  if (plan.state !== "held") {
    trial.note(`retry ${trial.nameOf(plan)}`);
    return isAccepted(trial, plan, api.post(`/plans/${plan.id}/retry`, {}), unwritten(plan).length === 0);
  }
  trial.note(`release ${trial.nameOf(plan)}`);
  const isEarly = plan.condition === "window";
  const isStarted = await isAccepted(trial, plan, api.post(`/plans/${plan.id}/apply`, {}), isEarly);
  expectNone(isStarted && isEarly && ["plan law 7: the plan started before its window"]);
  if (isStarted) trial.network.holds.lift(plan);
  return isStarted;
}

/** Judges an attempt against the model as it is now. */
function judge(trial: Trial, plan: Plan, detail: PlanDetail): Attempt {
  const { network } = trial;
  const tried = unwritten(plan);
  const outcomes = detail.outcomes.filter(({ name }) => tried.includes(name));
  const applied = outcomes.flatMap(({ name, kind }) => (kind === "applied" ? [name] : []));
  const revision =
    plan.committed === undefined && (detail.revision ?? 0) > trial.revision ? detail.revision : undefined;
  const result = `${detail.state}${revision ? `, revision ${revision}` : ""}, applied to [${applied.join()}]`;
  trial.note(`  ${trial.nameOf(plan)} is ${result}${detail.reason ? `: ${detail.reason}` : ""}`);
  const healthy = tried.filter((device) => !hasExcuse(network, plan, device));
  const decided =
    plan.policy === "per-device" && stalenessOf(network, plan) === undefined && !hasExcuse(network, plan, undefined);
  const attempt = { plan, detail, revision, tried, applied, outcomes, healthy, decided };
  expectNone(detail.agent !== plan.agent && ["the agent of the plan has changed"], attemptFaults(network, attempt));
  return attempt;
}

function takeOver(trial: Trial, { plan, detail, revision, applied }: Attempt): void {
  const { network } = trial;
  trial.noteApplied(detail, applied);
  plan.state = detail.state;
  network.carryOut(plan, revision, applied);
  // Also the devices that needed no operation.
  for (const { name, kind } of detail.outcomes) if (kind === "applied") plan.applied.add(name);
  for (const device of plan.devices) network.checked.delete(device);
  for (const device of applied) network.unchecked.delete(device);
}

/** Waits for the end of a started plan. */
export async function finish(trial: Trial, plan: Plan): Promise<void> {
  const before = trial.network.running;
  const attempt = judge(trial, plan, await trial.product.ended(plan.id));
  takeOver(trial, attempt);
  await compare(trial, before, [attempt]);
}

export async function apply(trial: Trial, plan: Plan): Promise<void> {
  trial.product.clearLogs();
  if (await start(trial, plan)) await finish(trial, plan);
  else await compare(trial);
}

/** Approves a plan without starting it. Its window never opens during a test. */
export async function hold(trial: Trial, plan: Plan, condition: Condition): Promise<void> {
  trial.note(`approve ${trial.nameOf(plan)} with a ${condition}`);
  const terms = condition === "hold" ? { hold: "hold" } : { at: inDays(4), until: inDays(5) };
  if (await isAccepted(trial, plan, approve(trial, plan, terms))) {
    plan.state = await trial.product.stateOf(plan.id);
    plan.condition = condition;
    trial.network.holds.add(plan);
    expectNone(plan.state !== "held" && [`plan law 7: the plan is ${plan.state} instead of held`]);
  }
  await compare(trial);
}

/** Other plans may then send its changes. The plan itself stays as it is. */
export async function lift(trial: Trial, plan: Plan): Promise<void> {
  trial.note(`lift the condition of ${trial.nameOf(plan)}`);
  trial.product.clearLogs();
  await trial.product.api.post(`/plans/${plan.id}/lift`, {});
  trial.network.holds.lift(plan);
  await compare(trial);
}

export async function cancel(trial: Trial, plan: Plan): Promise<void> {
  const { product } = trial;
  trial.note(`cancel ${trial.nameOf(plan)}`);
  product.clearLogs();
  await product.api.post(`/plans/${plan.id}/cancel`, {});
  plan.state = (await product.ended(plan.id)).state;
  trial.network.holds.cancel(plan);
  expectNone(plan.state !== "cancelled" && [`the plan is ${plan.state}`]);
  await compare(trial);
}

/** The device that can stop the plan between its write and its decision. The simulated shell cannot delay a reply. */
export function gateOf({ network }: Trial, plan: Plan): string | undefined {
  return unwritten(plan).find((device) => device !== CLI && !network.down.has(device));
}

/** Calls `interrupt` while the device withholds its reply to the plan's write, if the plan gets that far. */
export async function applyInterrupted(
  trial: Trial,
  plan: Plan,
  device: string,
  interrupt: () => Promise<void>,
): Promise<void> {
  const { network, product } = trial;
  product.clearLogs();
  const gate = product.gate(device);
  const isStarted = await start(trial, plan);
  try {
    if (isStarted && (await gate.stops(plan.id))) {
      trial.note(`  ${device} is written, and withholds its reply`);
      await interrupt();
    }
  } finally {
    gate.open();
  }
  await (isStarted ? finish(trial, plan) : compare(trial));
  network.interrupted = [];
}

export async function cancelRunning(trial: Trial, plan: Plan): Promise<void> {
  trial.note(`cancel ${trial.nameOf(plan)}`);
  await trial.product.api.post(`/plans/${plan.id}/cancel`, {});
  trial.network.events.push(plan.devices);
}

/**
 * Plan law 9. A device carries out the write of `first` and withholds its reply. Meanwhile `second` runs until it ends
 * or waits for a lock. Then the device replies.
 */
export async function overlap(trial: Trial, first: Plan, second: Plan): Promise<void> {
  const { product } = trial;
  const device = gateOf(trial, first)!;
  product.clearLogs();
  const gate = product.gate(device);
  if (!(await start(trial, first))) {
    gate.open();
    return compare(trial);
  }
  let isOverlapping = false;
  try {
    if (await gate.stops(first.id)) {
      trial.note(`  ${device} is written, and withholds its reply`);
      isOverlapping = await start(trial, second);
    }
    if (isOverlapping) await product.endedOrQueued(second.id);
  } finally {
    gate.open();
  }
  await (isOverlapping ? finishBoth(trial, first, second) : finish(trial, first));
}

/** `first` is judged as it began, because `second` is no excuse for it. The model takes both over in the order of their revisions. */
async function finishBoth(trial: Trial, first: Plan, second: Plan): Promise<void> {
  const before = trial.network.running;
  const outer = judge(trial, first, await trial.product.ended(first.id));
  const detail = await trial.product.ended(second.id);
  const isOvertaken = (detail.revision ?? Infinity) < (outer.revision ?? 0);
  if (!isOvertaken) takeOver(trial, outer);
  const inner = judge(trial, second, detail);
  takeOver(trial, inner);
  if (isOvertaken) takeOver(trial, outer);
  await compare(trial, before, [outer, inner]);
}
