/** Devices that could not be read. The header's notices have their effects and operations, one for each node. */
import { grouped } from "../../model/grouped.ts";
import type { PlanHeader } from "../documents/plan-document.ts";
import { deviceRanges } from "./device-ranges.ts";
import type { ChangeKind, DiffLine, ReviewBlock } from "./review.ts";

interface UnreadOperation {
  readonly devices: string;
  readonly kind: ChangeKind;
  readonly text: string;
}

const OPERATION = /^([^:]+), in desired state: (create|update|delete|reorder) (.*)\.$/su;

export function unreadNotice(devices: readonly string[], change: string): string {
  return `${deviceRanges(devices)}, in desired state: ${change}.`;
}

/** The operations become blocks, like those of other devices. The effects stay among the notices. */
export function splitUnreadChanges({ notices = [] }: PlanHeader): {
  readonly blocks: readonly ReviewBlock[];
  readonly notices: string[];
} {
  const byDevices = grouped(notices.flatMap(operationOf), ({ devices }) => devices);
  const blocks = [...byDevices].map(([devices, operations]) => ({
    title: `${devices} (not read; from desired state)`,
    devices: [],
    lines: nestedLines(operations),
    notes: [],
  }));
  return { blocks, notices: notices.filter((notice) => !OPERATION.test(notice)) };
}

function operationOf(notice: string): readonly UnreadOperation[] {
  const [, devices, verb, text] = OPERATION.exec(notice) ?? [];
  if (devices === undefined || text === undefined) return [];
  return [{ devices, kind: verb === "reorder" ? "move" : (verb as ChangeKind), text }];
}

/** The nodes of a new entry are indented below it: `vlan 7` and `vlan 7 name "lab"` give `vlan 7` and `name "lab"`. */
function nestedLines(operations: readonly UnreadOperation[]): readonly DiffLine[] {
  let parents: readonly string[] = [];
  return operations.map(({ kind, text }) => {
    const above = kind === "create" ? parents.filter((parent) => text.startsWith(parent)) : [];
    parents = kind === "create" ? [...above, `${text} `] : [];
    return { kind, depth: above.length, text: text.slice(above.at(-1)?.length) };
  });
}

/** Empty if all devices were read. */
export function unreadWarnings(header: PlanHeader): readonly string[] {
  const { scope, sections } = header;
  // Headers without `unread` show it by their scope.
  const unread =
    header.unread ?? (scope.kind === "devices" ? scope.devices.filter((name) => !Object.hasOwn(sections, name)) : []);
  return unread.length === 0 ? [] : [`${deviceRanges(unread)}: could not be read. ${fateText(header, unread.length)}.`];
}

function fateText({ revisionBody, direction, policy, ownershipOnly }: PlanHeader, count: number): string {
  if (revisionBody === undefined) return "Nothing is planned";
  if (direction !== "change" || policy !== "per-device" || ownershipOnly !== undefined)
    return "Desired state changes, but nothing is sent";
  const subject = count === 1 ? "It" : "Each";
  return `${subject} gets the change when it returns, unless the approval has expired or is only for this plan`;
}
