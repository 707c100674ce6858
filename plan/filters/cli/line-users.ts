/** The lines of a CLI device that use a route map or list outside a BGP session's bindings, such as `redistribute`. */
import { type PlacedLine, nestedText, pathOf, quotedLine } from "../../cli/placed-lines.ts";
import type { FilterName, PolicyLine } from "../../cli/policy/policy-lines.ts";
import { BLOCK } from "../diagrams.ts";
import type { IpVersion } from "../fields.ts";
import { mapUseOf } from "../routes/map-uses.ts";
import type { NamedFilter, PolicyUser } from "../routes/routing-changes.ts";
import { SIDES, type Sides, onSides } from "../sides.ts";
import { type Edit, PACKET_LINE, type PolicySides } from "./policy-sides.ts";

export interface ChannelUser extends PolicyUser {
  readonly edits: readonly Edit[];
}

/**
 * The filters of one line may serve different purposes, so each keyword is a user. A new line is no effect of a filter,
 * and neither is the removal of one that originates the routes which its filter permits.
 */
export function lineUsers(sides: PolicySides, id: string): readonly ChannelUser[] {
  const { before, after } = onSides((side) => sides.policies[side].lines.get(id));
  if (before === undefined || before.part !== undefined || before.facts.some(({ role }) => role === "binding"))
    return [];
  if (PACKET_LINE.test(nestedText(before.line)) || (after === undefined && !sides.keepsBlockOf(before.line))) return [];
  const lines = after === undefined ? [before] : [before, after];
  const keywords = new Set(lines.flatMap((line) => line.uses.map((use) => keywordOf(line, use))));
  return [...keywords].flatMap((keyword) => keywordUser(sides, { before, after }, keyword) ?? []);
}

interface LineSides extends Sides<PolicyLine | undefined> {
  readonly before: PolicyLine;
}

function keywordUser(sides: PolicySides, lines: LineSides, keyword: string): ChannelUser | undefined {
  const { before, after } = lines;
  const filters = onSides((side) => {
    const line = lines[side];
    return line?.uses.filter((use) => keywordOf(line, use) === keyword) ?? [];
  });
  const all = [...filters.before, ...filters.after];
  const edits = sides.editsBehind(all);
  const isRebound = new Set(SIDES.map((side) => filters[side].map(({ id }) => id).join())).size > 1;
  if (edits.length === 0 && !isRebound) return undefined;
  const { line } = after ?? before;
  const others = [before, after].flatMap((each) => each?.uses.map((use) => keywordOf(each, use)) ?? []);
  const isOwnWord = (word: string): boolean => word === keyword || !others.includes(word);
  const use = mapUseOf(
    nestedText(filters.after.length > 0 ? line : before.line)
      .split(" ")
      .filter(isOwnWord)
      .join(" "),
  );
  if (after === undefined && before.isOrigin && use !== "suppresses") return undefined;
  const label = quotedLine(line);
  const changesMore = after !== undefined && withoutFilters(before) !== withoutFilters(after);
  const isUnbound = filters.before.length === 0 || filters.after.length === 0;
  // Without its map, a line suppresses nothing, or filters nothing. What another kind of line then does is not modelled.
  const isDoubtful = isRebound && (use === "other" ? isUnbound : use === "suppresses" && changesMore);
  const ownPaths = isRebound ? [pathOf(line)] : [];
  return {
    label,
    use,
    versions: versionsAt(sides, line, all),
    filters: onSides((side) => filters[side].map(namedFilter)),
    variant: "",
    diagramOn: (side) =>
      use === "suppresses" && filters[side].length === 0
        ? BLOCK
        : sides.policies[side].filters.diagramOfGate(filters[side]),
    doubt: after === undefined ? `the removal of ${label}` : isDoubtful ? `the change of ${label}` : undefined,
    ownPaths,
    partlyExplained: changesMore ? ownPaths : [],
    filterPaths: () => edits.flatMap(({ paths }) => paths),
    edits,
  };
}

/** The word before the name, such as `suppress-map`. */
function keywordOf({ text }: PolicyLine, { at }: FilterName): string {
  return text.slice(0, at).trimEnd().split(" ").at(-1) ?? "";
}

function withoutFilters(line: PolicyLine): string {
  return line.uses.reduce((text, use) => text.replace(` ${keywordOf(line, use)} ${use.name}`, ""), line.text);
}

export function namedFilter({ name, source }: FilterName): NamedFilter {
  return { kind: source.kind, name };
}

function versionsAt(sides: PolicySides, line: PlacedLine, filters: readonly FilterName[]): readonly IpVersion[] {
  if (/ipv6|ospf6|ospfv3|ripng/u.test(nestedText(line))) return ["ipv6"];
  return [...new Set<IpVersion>(["ipv4", ...filters.flatMap((each) => sides.versionsOf(each, ["ipv4"]))])];
}
