/**
 * Which access lists to compare. Each place, such as one direction of an interface, compares the list that it had with the
 * list that it gets. Places with the same pair share the result. An edited list that keeps no place is compared with itself.
 */
import type { InstancePath } from "../../../model/path.ts";
import { groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { Conditions } from "../conditions.ts";
import { Diagrams } from "../diagrams.ts";
import { unknownDifference } from "../difference.ts";
import type { IpVersion } from "../fields.ts";
import type { Difference, FilterChange } from "../filter-change.ts";
import { type Side, type Sides, attachmentEvent, existenceEvent } from "../sides.ts";
import { compareRules } from "./compare-rules.ts";
import { type PacketRule, ruleForAll } from "./packet-rules.ts";

export interface ListName {
  readonly version: IpVersion;
  readonly name: string;
}

export interface EditedList extends ListName {
  readonly exists: Sides<boolean>;
  readonly paths: readonly InstancePath[];
  /** The lines that name it and are no places, such as a class map. */
  readonly otherUses: readonly string[];
  /** Such a line existed before the change too. */
  readonly wasNamed: boolean;
}

export interface Place {
  readonly label: string;
  readonly version: IpVersion;
  /** Undefined: it has no list. */
  readonly names: Sides<string | undefined>;
  /** The changed nodes that attach or detach its lists. */
  readonly paths: readonly InstancePath[];
  /** The interface did not exist, so nothing passed here. */
  readonly isNew?: boolean | undefined;
  /** Why its lists alone do not tell what passes here. */
  readonly doubt?: string | undefined;
}

export interface AccessLists {
  readonly edited: readonly EditedList[];
  readonly places: readonly Place[];
  /** Also of a list that does not exist. They end with a rule for all packets. */
  readonly rulesOf: (side: Side, list: ListName) => readonly PacketRule[];
  /** The rules that only some models add before the last one of a list. */
  readonly possibleRules?: (version: IpVersion) => { readonly rule: PacketRule; readonly reason: string } | undefined;
}

export function listId({ version, name }: ListName): string {
  return `${version} ${name}`;
}

export function listChanges(lists: AccessLists): readonly FilterChange[] {
  const conditions = new Conditions(new Diagrams(true));
  const edited = new Map(lists.edited.map((each) => [listId(each), each]));
  const editedAt = ({ version, names }: Place): readonly EditedList[] =>
    [...new Set([names.before, names.after])].flatMap(
      (name) => edited.get(listId({ version, name: name ?? "" })) ?? [],
    );
  const isKept = ({ names, doubt }: Place): boolean => names.before === names.after && doubt === undefined;
  const places = lists.places.filter((place) => !isKept(place) || editedAt(place).length > 0);
  const moved = new Set(places.filter((place) => !isKept(place)).flatMap(editedAt));
  const own = lists.edited.flatMap((list): readonly FilterChange[] => {
    const kept = places.filter((place) => isKept(place) && editedAt(place).includes(list));
    const usedBy = [...labelsOf(kept), ...list.otherUses];
    // The places that gain or lose a new or deleted list say all about it.
    if (usedBy.length === 0 && moved.has(list) && !(list.exists.before && list.exists.after)) return [];
    const event = existenceEvent(list.exists);
    const names = { before: list.name, after: list.name };
    const difference = compareLists(conditions, lists, list.version, names);
    const isCovered = usedBy.length === 0 && moved.has(list);
    const isIdle =
      event === "created" ? kept.length === 0 && !list.wasNamed : event === "deleted" && usedBy.length === 0;
    return [
      {
        ...difference,
        kind: kindOf(list.version),
        name: list.name,
        usedBy,
        event,
        paths: list.paths,
        isCovered,
        isIdle,
      },
    ];
  });
  const pairs = groupBy(
    places.filter((place) => !isKept(place)),
    ({ version, names, doubt, isNew }) => JSON.stringify([version, names.before, names.after, doubt, isNew]),
  );
  const attached = pairs.map((same): FilterChange => {
    const [{ version, names, doubt, isNew }] = same;
    return {
      ...(doubt === undefined ? compareLists(conditions, lists, version, names) : unknownDifference([doubt])),
      kind: kindOf(version),
      name: names.after ?? names.before ?? "",
      usedBy: labelsOf(same),
      event: attachmentEvent(names),
      isIdle: isNew,
      paths: [...same.flatMap(({ paths }) => paths), ...editedAt(same[0]).flatMap(({ paths }) => paths)],
    };
  });
  return [...own, ...attached];
}

function compareLists(
  conditions: Conditions,
  { rulesOf, possibleRules }: AccessLists,
  version: IpVersion,
  names: Sides<string | undefined>,
): Difference {
  const rulesOn = (side: Side): readonly PacketRule[] => {
    const name = names[side];
    return name === undefined ? [ruleForAll(true)] : rulesOf(side, { version, name });
  };
  const [old, next] = [rulesOn("before"), rulesOn("after")];
  const usual = compareRules(conditions, version, old, next);
  const possible = possibleRules?.(version);
  if (possible === undefined || usual.verdict === "unknown") return usual;
  const withRule = (rules: readonly PacketRule[]): readonly PacketRule[] => rules.toSpliced(-1, 0, possible.rule);
  const other = compareRules(conditions, version, withRule(old), withRule(next));
  const saysMore = (other.mayOpen && !usual.mayOpen) || (other.denies.length > 0 && usual.denies.length === 0);
  if (!saysMore && other.verdict !== "unknown") return usual;
  return {
    ...usual,
    verdict: "unknown",
    unknown: [possible.reason],
    mayOpen: usual.mayOpen || other.mayOpen,
    fateOf: (sample) => (usual.fateOf(sample) === other.fateOf(sample) ? usual.fateOf(sample) : "unknown"),
  };
}

function kindOf(version: IpVersion): string {
  return version === "ipv4" ? "access list" : "IPv6 access list";
}

function labelsOf(places: readonly Place[]): readonly string[] {
  return sortNaturally([...new Set(places.map(({ label }) => label))], String);
}
