/** Plan laws 11 to 13 for any request: its approval lasts across an unrelated plan, or until a device returns. */
import type { PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import { apply, approve, finish } from "./applying.ts";
import { LEAFS } from "./notation.ts";
import { hasExcuse } from "./obstacles.ts";
import type { Plan } from "./plan.ts";
import { judge, request } from "./planning.ts";
import { owners } from "./reference.ts";
import { APPROVED } from "./steps.ts";
import { type Place, devicesOf, differing, same, without } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

/** The devices on which the plan changes the desired and the running configuration. None if anything could stop it. */
function changedDevices({ network }: Trial, plan: Plan): string[] {
  if (["accept", "decommission", "sync"].includes(plan.ask.kind)) return [];
  if ([undefined, ...plan.devices].some((device) => hasExcuse(network, plan, device))) return [];
  const changed = differing(plan.base.nodes, plan.next.nodes);
  return devicesOf(plan.writes.filter((place) => changed.includes(place)));
}

/** A leaf on these devices that neither the plan nor a service concerns. A compliance rule may limit leaf `a`. */
function unrelatedPlace({ base, next, seen }: Plan, devices: readonly string[]): Place | undefined {
  const isFree = (place: Place): boolean =>
    [base, next].every((each) => owners(each, place).length === 0 && each.nodes[place] === seen[place]);
  return devices.flatMap((device) => without(LEAFS, ["a"]).map((leaf) => `${device} ${leaf}`)).find(isFree);
}

/** The plan is held with a lasting approval, and another plan makes it stale. Its successor is then released. */
export async function applyCarried(trial: Trial, plan: Plan): Promise<void> {
  const { network, product } = trial;
  const place = unrelatedPlace(plan, changedDevices(trial, plan));
  if (place === undefined || network.holds.plans.length > 0) return apply(trial, plan);

  trial.note(`approve ${trial.nameOf(plan)} with --hold, to last`);
  await product.setLastingApprovals(true);
  await approve(trial, plan, { hold: "hold" });
  keepHeld(trial, plan);
  product.watchers.arePaused = true;
  await product.setLastingApprovals(false);
  const value = network.running[place] === "1" ? "2" : "1";
  await apply(trial, (await request(trial, { kind: "edit", place, value, ...APPROVED }))!);
  await product.setLastingApprovals(true);
  await product.settle();
  await product.setLastingApprovals(false);
  product.watchers.arePaused = false;

  const plans = await product.api.get<PlanSummary[]>("/plans");
  const made = plans.find(({ follows }) => follows === plan.id);
  expectNone(made === undefined && ["plan law 12: the stale plan was not made again"]);
  const detail = await product.api.get<PlanDetail>(`/plans/${made!.plan}`);
  plan.state = await product.stateOf(plan.id);
  const answer = { kind: "planned", submission: "", proposal: "", plan: detail } as const;
  const successor = (await judge(trial, { ...plan, refreshes: plan }, answer))!;
  const isSame = same([...successor.changes].sort(), [...plan.changes].sort());
  expectNone(
    isSame && detail.state !== "held" && [`plan law 12: the same change is ${detail.state}`],
    !isSame && detail.state !== "waiting" && ["plan law 11: the approval was carried to another change"],
  );
  if (!isSame) return;
  keepHeld(trial, successor);
  await apply(trial, successor);
  expectNone(successor.state !== "applied" && [`plan law 12: the same change is ${successor.state}`]);
}

function keepHeld({ network }: Trial, plan: Plan): void {
  plan.state = "held";
  plan.condition = "hold";
  network.holds.add(plan);
}

/** A device goes down before a per-device plan gets its lasting approval, and returns after the plan has ended. */
export async function applyLate(trial: Trial, plan: Plan): Promise<void> {
  const { network, product } = trial;
  const [device] = changedDevices(trial, plan);
  if (device === undefined || plan.policy !== "per-device") return apply(trial, plan);

  trial.note(`${device} goes down; approve ${trial.nameOf(plan)} to last`);
  await product.setLastingApprovals(true);
  product.watchers.arePaused = true;
  network.down.add(device);
  product.setDown(device, true);
  product.clearLogs();
  await approve(trial, plan);
  await finish(trial, plan);

  trial.note(`${device} returns`);
  network.down.delete(device);
  product.setDown(device, false);
  product.clearLogs();
  await product.settle();
  await finish(trial, plan);
  expectNone(plan.state !== "applied" && [`plan law 13: ${device} has not caught up`]);
  await product.setLastingApprovals(false);
  product.watchers.arePaused = false;
}
