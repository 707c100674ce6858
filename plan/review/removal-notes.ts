/** The nodes that leave with a service although it did not create them, once for each object. */
import { groupBy } from "../../model/grouped.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import { isAtOrBelow, isWithin, parentPathText } from "../../model/path.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import type { ServiceLine } from "../documents/plan-document.ts";
import { counted, isContent, namesText, valueText } from "../text/value-text.ts";
import { type NodeText, pathWithValue } from "./node-text.ts";
import { type Note, bookkeeping, nodeNote, warning } from "./notes.ts";

type Removed = Extract<ServiceLine, { readonly kind: "removed" }>;

export interface Deletions {
  /** The deleted value. A preview has none, so it cannot tell a replaced value from an adopted one. */
  readonly valueAt?: (path: string) => PlainJson | undefined;
  /** The services that stay, and whose documents no longer state a node. */
  readonly editedServices: ReadonlySet<string>;
}

const MAX_NAMED = 10;

export function deletionsOf(operations: readonly OperationDocument[]): Deletions {
  const deletes = operations.filter((each) => each.op === "delete");
  const values = new Map(deletes.map(({ path, before }) => [path, before]));
  const valueAt = (path: string): PlainJson | undefined => {
    if (path === "/" || values.has(path)) return values.get(path);
    const parent = valueAt(parentPathText(path));
    return isContent(parent) ? parent[pathSegments(path).at(-1) ?? ""] : undefined;
  };
  const causes = deletes.flatMap((each) => each.causes);
  const edited = causes.flatMap((cause) => (cause.kind === "service-put" ? cause.service : []));
  return { valueAt, editedServices: new Set(edited) };
}

export function removalNotes(
  service: string,
  lines: readonly ServiceLine[],
  { valueAt, editedServices }: Deletions,
  nodeText: NodeText = pathWithValue,
): readonly Note[] {
  const removed = lines.filter((line) => line.kind === "removed");
  const unowned = outermost(removed.filter((line) => line.unowned === true));
  const older = outermost(removed.filter((line) => line.unowned !== true && line.existedSince !== undefined));
  const isEdited = editedServices.has(service);
  const wasReplaced = ({ path, existedValue }: Removed): boolean => {
    if (isEdited || valueAt === undefined || existedValue === undefined || isEntry(path)) return false;
    return valueText(existedValue) !== valueText(valueAt(path));
  };
  const adopted = byObject(older.filter((line) => !wasReplaced(line))).map((group) => {
    const note = adoptedNote(service, group, nodeText);
    // The diff already shows a setting that an edited document no longer has.
    return isEdited && !group.some(({ path }) => isEntry(path)) ? bookkeeping(note) : note;
  });
  return [
    ...adopted,
    ...byObject(older.filter(wasReplaced)).map((group) => replacedWarning(service, group, nodeText)),
    ...byObject(unowned).map((group) => unownedWarning(group, nodeText)),
  ];
}

function adoptedNote(service: string, group: readonly Removed[], nodeText: NodeText): Note {
  const paths = group.map(({ path }) => path);
  const path = paths.reduce(commonPath);
  const subject = paths.length === 1 ? nodeText(path) : `${counted(paths.length, "node")} of ${nodeText(path)}`;
  return nodeNote(`Deletes ${subject}, which existed before service ${service}`, {
    path,
    topic: "Deletes configuration that existed before its service",
  });
}

function replacedWarning(service: string, group: readonly Removed[], nodeText: NodeText): Note {
  const nodes = group.map(({ path, existedValue }) => `${nodeText(path)}, which was ${valueText(existedValue)}`);
  return warning(
    `deletes ${namesText(nodes, MAX_NAMED)} before service ${service}. To get earlier values back, use onRemove: restore.`,
    "objects lose values that they had before their service",
  );
}

function unownedWarning(group: readonly Removed[], nodeText: NodeText): Note {
  const nodes = group.map(({ path }) => nodeText(path));
  return warning(
    `also deletes ${namesText(nodes, MAX_NAMED)}, which no service owns.`,
    "objects lose nodes that no service owns",
  );
}

function outermost(lines: readonly Removed[]): readonly Removed[] {
  const paths = new Set(lines.map(({ path }) => path));
  return lines.filter(({ path }) => !isWithin(parentPathText(path), paths));
}

/** An object is an outermost list entry. A node outside any list counts as a part of its parent. */
function byObject(lines: readonly Removed[]): readonly (readonly Removed[])[] {
  return groupBy(
    sortNaturally(lines, ({ path }) => path),
    ({ path }) => {
      const segments = pathSegments(path);
      const entry = segments.findIndex((segment) => stepOf(segment).keys.some(([key]) => key !== "."));
      return segments.slice(0, entry === -1 ? -1 : entry + 1).join("/");
    },
  );
}

function isEntry(path: string): boolean {
  return path.endsWith("]");
}

function commonPath(one: string, other: string): string {
  return one === "/" || isAtOrBelow(other, one) ? one : commonPath(parentPathText(one), other);
}
