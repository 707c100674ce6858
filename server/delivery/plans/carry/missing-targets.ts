/**
 * A change was reviewed on top of desired state, but a late device may never get an earlier change of that state.
 *
 *     change 1   creates VLAN 77               cancelled while sw1 is down
 *     change 2   moves a port into VLAN 77     must not reach sw1 under its old approval
 */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { isWithin } from "../../../../model/path.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { devicesBehind, unfinishedPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { unlessInvalid } from "../../changes/unsent-nodes.ts";
import { missedPaths } from "../planning/missed-changes.ts";

/** Why the plan of a late device needs a person: it refers to an object that the device has missed. */
export async function missingTargets(context: ServerContext, late: PlanRecord): Promise<string | undefined> {
  const { store } = context;
  const { options, sections } = await planContents(store, late);
  const [planned] = sections;
  if (options.late === undefined || planned === undefined) return undefined;
  const { device, revision } = options.late;
  for await (const earlier of unfinishedPlans(store)) {
    if (earlier.view.state !== PlanState.partial || (earlier.revision ?? revision) >= revision) continue;
    const writes = earlier.body.devices.find((each) => each.device === device);
    if (writes === undefined || !(await devicesBehind(store, earlier, [device])).has(device)) continue;
    const missed = new Set(missedPaths(await storedSection(store, planned.section), writes));
    const known = await brokenWithout(context, { device, revision: revision - 1 }, missed);
    const broken = await brokenWithout(context, options.late, missed);
    if (broken.some((each) => !known.includes(each)))
      return `it refers to configuration of plan ${earlier.view.plan.plan}, which the device did not get`;
  }
  return undefined;
}

/** The references that would break if the desired configuration of that revision lacked these subtrees. */
async function brokenWithout(
  context: ServerContext,
  { device, revision }: { readonly device: string; readonly revision: number },
  missed: ReadonlySet<string>,
): Promise<readonly string[]> {
  const desired = missed.size === 0 ? undefined : await context.store.desiredDevice(device, { revision });
  if (desired === undefined) return [];
  const remove = [...desired.items.keys()].filter((path) => isWithin(path, missed)).sort();
  const writes = { device, moduleSet: undefined, put: [], remove, putLinks: [], removeLinks: [] };
  const trees = await context.goals.trees(desired, writes).catch(unlessInvalid);
  if (trees === undefined) return [];
  const { effects } = changeReader(context.profileOf(await context.device(device)))(trees.before, trees.after);
  return effects.flatMap(({ isBrokenReference, message }) => (isBrokenReference ? message : []));
}
