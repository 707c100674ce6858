/** Plan law 7 in the reference model: a condition stays with its change, also after its plan has ended. */
import { isSameDocument } from "./applied-files.ts";
import { isEntry, isOrder } from "./ordered-list.ts";
import type { Plan } from "./plan.ts";
import { type Place, type Table, deviceOf, differing } from "./tables.ts";
import { type Instance, type Put, owners } from "./reference.ts";

/** A node's new value in the form of `Plan.changes`. A new entry is also a change of its action. */
export function nodeChanges(place: Place, value: string | undefined, isNew: boolean): string[] {
  if (value === undefined) return [`${place} delete`];
  return isEntry(place) && isNew ? [`${place} create`, `${place} = ${value}`] : [`${place} = ${value}`];
}

/** A device that could not be read has no operations, but its desired configuration changes all the same. */
export function unreadChanges(before: Table<string>, after: Table<string>, unread: readonly string[]): string[] {
  return differing(before, after)
    .filter((place) => unread.includes(deviceOf(place)) && !isOrder(place))
    .flatMap((place) => nodeChanges(place, after[place], !(place in before)));
}

function isSameOrAbsent(a: Instance | undefined, b: Instance | undefined, gone: string | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  const live = (each: Instance): Instance => ({ ...each, targets: each.targets.filter((name) => name !== gone) });
  return isSameDocument(live(a), live(b));
}

/** Whether the later files undo an edit of the held ones, and have the earlier document of each service that the plan changes. */
function isReverted(
  { base, next }: Plan,
  held: readonly Instance[],
  later: readonly Instance[],
  gone: string | undefined,
): boolean {
  const isAsBefore = (files: readonly Instance[], name: string): boolean => {
    const file = files.find((each) => each.name === name);
    return isSameOrAbsent(file, base.services[name]?.instance, gone);
  };
  const names = Object.keys({ ...base.services, ...next.services });
  const undoesEdit = names.some((name) => !isAsBefore(held, name) && isAsBefore(later, name));
  return undoesEdit && differing(base.services, next.services).every((name) => isAsBefore(later, name));
}

/** A repair changes a service without changing its document. */
function changedDocuments({ base, next }: Plan): string[] {
  const repaired = differing(base.nodes, next.nodes).flatMap((place) => owners(next, place));
  return [...differing(base.services, next.services), ...repaired, ...differing(base.documents, next.documents)];
}

export class Holds {
  /** The plans whose condition nobody has lifted. */
  readonly #binding = new Set<Plan>();

  /** A later commit that restores their documents was applied. */
  readonly #reverted = new Set<Plan>();

  get plans(): Plan[] {
    return [...this.#binding];
  }

  /** The refresh of a held plan takes over if it is held too. */
  add(plan: Plan): void {
    for (let earlier = plan.refreshes; earlier !== undefined; earlier = earlier.refreshes) this.lift(earlier);
    this.#binding.add(plan);
  }

  lift(plan: Plan): void {
    this.#binding.delete(plan);
  }

  /** A directory or the inventory still has the change of a cancelled plan, and the next put or sync would send it. */
  cancel(plan: Plan): void {
    if (plan.ask.kind === "sync" || plan.ask.kind === "refresh-service") return;
    if (plan.ask.kind !== "put" || plan.ask.directory === undefined) this.lift(plan);
  }

  noteApplied({ directory, commit = 0, instances }: Put, decommissioned: string | undefined): void {
    for (const plan of this.#binding) {
      const { ask } = plan;
      if (ask.kind !== "put" || ask.directory !== directory || (ask.commit ?? commit) >= commit) continue;
      if (isReverted(plan, ask.instances, instances, decommissioned)) this.#reverted.add(plan);
    }
  }

  /** Like `sharedBy`, without the holds that a Git revert may have ended. */
  forbiddenTo(plan: Plan, devices: readonly string[]): string[] {
    const certain = this.plans.filter((each) => !this.#reverted.has(each));
    return this.sharedBy(plan, devices, certain);
  }

  /** Whether the plan's commit follows a held one, and changes one of its documents. It then needs a condition too. */
  mayBeAlteredBy(plan: Plan): boolean {
    const { ask } = plan;
    if (ask.kind !== "put" || ask.commit === undefined) return false;
    const { commit } = ask;
    const own = changedDocuments(plan);
    return this.plans.some((held) => {
      const isEarlier = held.ask.kind === "put" && (held.ask.commit ?? commit) < commit;
      return isEarlier && changedDocuments(held).some((name) => own.includes(name));
    });
  }

  /** The changes of the plan on these devices that another plan holds. */
  sharedBy(plan: Plan, devices: readonly string[] = plan.devices, holders: readonly Plan[] = this.plans): string[] {
    const held = holders.filter((each) => each !== plan).flatMap(({ changes }) => changes);
    return plan.changes.filter((change) => held.includes(change) && devices.includes(deviceOf(change)));
  }
}
