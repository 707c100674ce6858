/** Overrides are kept node by node. These checks find the edits for which that does not keep the items of a list. */
import serialize from "canonicalize";
import { KINDS } from "../../resources/families.ts";
import type { Kind } from "../../resources/kinds/kind.ts";
import { itemsAt, valuesAt } from "../../resources/lists.ts";
import type { ResourceNote } from "../../resources/mapping/mapping.ts";
import { listed } from "../../resources/spec-differences.ts";
import type { ResourceEdit } from "./resource-edit.ts";

interface Readings {
  /** The object after the put, if no node were overridden. */
  readonly stated: unknown;
  readonly actual: unknown;
  /** Why the actual object cannot be read. */
  readonly reason: string | undefined;
}

export function overrideConflicts(edit: ResourceEdit, readings: Readings): readonly ResourceNote[] {
  const kind = KINDS.get(edit.resource.rule.kind);
  if (kind === undefined || edit.isRepair || edit.before.spec === undefined) return [];
  if (readings.actual === undefined)
    return readings.stated === undefined || readings.reason === undefined
      ? []
      : [{ field: "", message: `the edit cannot be combined with an override: ${readings.reason}` }];
  return Object.entries(kind.lists ?? {}).flatMap(([field, { isWhole }]) => {
    const message = (isWhole ? undoneEntries : strayItems)(kind, field, edit, readings);
    return message === undefined ? [] : { field, message };
  });
}

/** The put may delete a range that holds listed VLANs, while their own entries stay overridden. */
function strayItems(
  kind: Kind,
  field: string,
  { before }: ResourceEdit,
  { stated, actual }: Readings,
): string | undefined {
  if (stated === undefined || stated === actual) return undefined;
  const [had, wanted, has] = [
    itemsAt(kind, before.spec, field),
    itemsAt(kind, stated, field),
    itemsAt(kind, actual, field),
  ];
  const lost = [...wanted].filter((key) => had.has(key) && !has.has(key));
  const gained = [...has].filter((key) => !had.has(key) && !wanted.has(key));
  if (lost.length > 0) return `${field} is overridden, and would lose ${listed(lost)}`;
  return gained.length > 0 ? `${field} is overridden, and would gain ${listed(gained)}` : undefined;
}

/** Without a name or number in the document, a deleted entry may return under a new one, and a new entry may take that of an added one. */
function undoneEntries(
  kind: Kind,
  field: string,
  { before, previous }: ResourceEdit,
  { actual }: Readings,
): string | undefined {
  if (previous === undefined) return undefined;
  const unnamed = Object.fromEntries((kind.lists?.[field]?.isWhole ?? []).map((name) => [name, undefined]));
  const entriesOf = (spec: unknown): readonly string[] =>
    valuesAt(kind.normal?.(spec) ?? spec, field)
      .flat()
      .map((entry) => serialize(Object.assign({}, entry, unnamed)) ?? "");
  const [had, written] = [new Set(entriesOf(before.spec)), new Set(entriesOf(previous))];
  const deleted = [...written].filter((entry) => !had.has(entry));
  const added = [...had].filter((entry) => !written.has(entry));
  const has = new Set(deleted.length + added.length === 0 ? [] : entriesOf(actual));
  const [returning, lost] = [deleted.filter((entry) => has.has(entry)), added.filter((entry) => !has.has(entry))];
  if (returning.length > 0) return `${field} would get back ${listed(returning)}, which an override deleted`;
  // An entry that an override changed counts as deleted and added, and the document may change it again.
  return lost.length > deleted.length ? `${field} would lose ${listed(lost)}, which an override added` : undefined;
}
