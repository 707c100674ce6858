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
import { type Side, type Sides, attachmentEvent, existenceEvent, onSides } from "../sides.ts";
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
  /** Such a line may drop, translate or encrypt what the list permits, so a narrower list may let more through. */
  readonly isSelector: boolean;
}

export interface Place {
  readonly label: string;
  readonly version: IpVersion;
  /** Undefined: it has no list. */
  readonly names: Sides<string | undefined>;
  /** The changed nodes that attach or detach its lists. */
  readonly paths: readonly InstancePath[];
  /** Those of `paths` that change more than its lists. */
  readonly partlyExplained?: readonly InstancePath[] | undefined;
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
}

interface EditedPlace extends Place {
  readonly edited: readonly EditedList[];
}

type CompareLists = (version: IpVersion, names: Sides<string | undefined>) => Difference;

export function listId({ version, name }: ListName): string {
  return `${version} ${name}`;
}

export function listChanges(lists: AccessLists): readonly FilterChange[] {
  const conditions = new Conditions(new Diagrams(true));
  const compare: CompareLists = (version, names) => compareLists(conditions, lists, version, names);
  const edited = new Map(lists.edited.map((each) => [listId(each), each]));
  const places = lists.places.map((place) => ({ ...place, edited: editedAt(place, edited) }));
  const kept = places.filter((place) => isKept(place) && place.edited.length > 0);
  const others = places.filter((place) => !isKept(place));
  const moved = new Set(others.flatMap((place) => place.edited));
  const own = lists.edited.flatMap((list) => {
    const ownPlaces = kept.filter((place) => place.edited.includes(list));
    return editedChange(list, ownPlaces, moved.has(list), compare) ?? [];
  });
  const pairs = groupBy(others, ({ version, names, doubt, isNew }) =>
    JSON.stringify([version, names.before, names.after, doubt, isNew]),
  );
  return [...own, ...pairs.map((same) => attachedChange(same, compare))];
}

function isKept({ names, doubt }: Place): boolean {
  return names.before === names.after && doubt === undefined;
}

function editedAt({ version, names }: Place, edited: ReadonlyMap<string, EditedList>): readonly EditedList[] {
  const distinct = [...new Set([names.before, names.after])].filter((name) => name !== undefined);
  return distinct.flatMap((name) => edited.get(listId({ version, name })) ?? []);
}

/** `isMoved`: a place gains or loses it. */
function editedChange(
  list: EditedList,
  kept: readonly Place[],
  isMoved: boolean,
  compare: CompareLists,
): FilterChange | undefined {
  const { version, name, paths } = list;
  const usedBy = [...labelsOf(kept), ...list.otherUses];
  const event = existenceEvent(list.exists);
  const isCovered = usedBy.length === 0 && isMoved;
  // The places that gain or lose a new or deleted list say all about it.
  if (isCovered && event !== undefined) return undefined;
  const isIdle = event === "created" ? kept.length === 0 && !list.wasNamed : event === "deleted" && usedBy.length === 0;
  const difference = compare(version, { before: name, after: name });
  const mayOpen = difference.mayOpen || (list.isSelector && difference.verdict !== "same");
  return { ...difference, mayOpen, kind: kindOf(version), name, usedBy, event, paths, isCovered, isIdle };
}

/** The places have the same pair of lists. */
function attachedChange(same: readonly [EditedPlace, ...EditedPlace[]], compare: CompareLists): FilterChange {
  const [{ version, names, doubt, isNew, edited }] = same;
  return {
    ...(doubt === undefined ? compare(version, names) : unknownDifference([doubt])),
    kind: kindOf(version),
    name: names.after ?? names.before ?? "",
    usedBy: labelsOf(same),
    event: attachmentEvent(names),
    isIdle: isNew,
    paths: [...same, ...edited].flatMap(({ paths }) => paths),
    partlyExplained: same.flatMap(({ partlyExplained = [] }) => partlyExplained),
  };
}

function compareLists(
  conditions: Conditions,
  { rulesOf }: AccessLists,
  version: IpVersion,
  names: Sides<string | undefined>,
): Difference {
  const rulesOn = (side: Side): readonly PacketRule[] => {
    const name = names[side];
    return name === undefined ? [ruleForAll(true)] : rulesOf(side, { version, name });
  };
  const { before: old, after: next } = onSides(rulesOn);
  return compareRules(conditions, version, old, next);
}

function kindOf(version: IpVersion): string {
  return version === "ipv4" ? "access list" : "IPv6 access list";
}

function labelsOf(places: readonly Place[]): readonly string[] {
  return sortNaturally([...new Set(places.map(({ label }) => label))], String);
}
