/** Walks back through the revisions that wrote a rule's nodes, until each violation is no longer one. */
import { appendTo, grouped } from "../../../model/grouped.ts";

/**
 * A node that counts towards a violation. It is one while its `group` has enough members: a node that fails a
 * condition is a group of its own, and the nodes with one value are the group of a `unique` rule.
 */
export interface Member {
  readonly group: string;
  /** Distinct in the fleet, and the same at every revision. */
  readonly id: string;
  /** A group of only such members is no violation. */
  readonly isShared?: boolean;
}

export interface DeviceMembers {
  readonly members: readonly Member[];
  /** False if some nodes could not be evaluated. */
  readonly isComplete: boolean;
}

export type Origin =
  { readonly revision: number } | { readonly reason: "pruned" | "limit" | "not-evaluated"; readonly since: number };

export interface Trace {
  readonly revision: number;
  /** The oldest revision that can be read. */
  readonly oldest: number;
  readonly isUnique: boolean;
  readonly violations: readonly (Member & { readonly device: string })[];
  /** Every device that can matter, at `revision`. */
  readonly devices: ReadonlyMap<string, readonly Member[]>;
  /** By device, the revisions that may have changed its members. */
  readonly writes: ReadonlyMap<string, readonly number[]>;
  /** Undefined once the limit on work is reached. */
  readonly read: (
    devices: readonly string[],
    revision: number,
  ) => Promise<ReadonlyMap<string, DeviceMembers> | undefined>;
}

/** By the id of each violation. A binary search would miss a violation that was corrected and came back. */
export async function traceOrigins(trace: Trace): Promise<ReadonlyMap<string, Origin>> {
  const origins = new Map<string, Origin>();
  const open = new Map(grouped(trace.violations, ({ group }) => group));
  const fleet = new Groups(new Set(open.keys()));
  for (const [device, members] of trace.devices) fleet.replace(device, members);
  const byDevice = grouped(trace.violations, ({ device }) => device);
  const matters = (device: string): boolean =>
    trace.isUnique || byDevice.get(device)?.some(({ id }) => !origins.has(id)) === true;
  let rest: Origin = { reason: trace.oldest > 0 ? "pruned" : "not-evaluated", since: trace.oldest || trace.revision };
  for (const [revision, written] of steps(trace)) {
    if (origins.size >= trace.violations.length) break;
    const devices = written.filter(matters);
    if (devices.length === 0) continue;
    const before = await trace.read(devices, revision - 1);
    if (before === undefined) {
      rest = { reason: "limit", since: revision };
      break;
    }
    const doubtful = new Set(devices.filter((device) => before.get(device)?.isComplete === false));
    const touched = devices.flatMap((device) => fleet.replace(device, before.get(device)?.members ?? []));
    for (const group of new Set(touched)) {
      const members = fleet.membersOf(group);
      const isViolation = !trace.isUnique || (members.size > 1 && [...members.values()].includes(false));
      for (const { id, device } of open.get(group) ?? []) {
        if (origins.has(id) || (members.has(id) && isViolation)) continue;
        const isDoubtful = members.has(id) ? doubtful.size > 0 : doubtful.has(device);
        origins.set(id, isDoubtful ? { reason: "not-evaluated", since: revision } : { revision });
      }
    }
  }
  return new Map(trace.violations.map(({ id }) => [id, origins.get(id) ?? rest]));
}

/** The devices that each revision wrote, newest first. */
function steps({ devices, writes, revision, oldest }: Trace): readonly (readonly [number, readonly string[]])[] {
  const written = new Map<number, string[]>();
  for (const device of devices.keys())
    for (const each of writes.get(device) ?? []) {
      if (each > revision || each <= oldest) continue;
      appendTo(written, each, device);
    }
  return [...written].sort(([a], [b]) => b - a);
}

class Groups {
  /** By group and id, whether the member is shared. */
  readonly #members: ReadonlyMap<string, Map<string, boolean>>;
  readonly #byDevice = new Map<string, readonly Member[]>();

  constructor(watched: ReadonlySet<string>) {
    this.#members = new Map([...watched].map((group) => [group, new Map()]));
  }

  membersOf(group: string): ReadonlyMap<string, boolean> {
    return this.#members.get(group) ?? new Map();
  }

  /** Returns the groups that may have lost a member. */
  replace(device: string, all: readonly Member[]): readonly string[] {
    const earlier = this.#byDevice.get(device) ?? [];
    const members = all.filter(({ group }) => this.#members.has(group));
    for (const { group, id } of earlier) this.#members.get(group)?.delete(id);
    for (const { group, id, isShared = false } of members) this.#members.get(group)?.set(id, isShared);
    this.#byDevice.set(device, members);
    return earlier.map(({ group }) => group);
  }
}
