/** The access lists that a change to an IOS or EOS configuration edits, attaches or detaches. */
import type { Pattern } from "../../../codec/cli/pattern.ts";
import { ownText } from "../../../codec/cli/statements.ts";
import { appendTo } from "../../../model/grouped.ts";
import type { InstancePath } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import { type PlacedLine, pathOf, shownLine } from "../../cli/placed-lines.ts";
import { unknownDifference } from "../difference.ts";
import type { FilterChange } from "../filter-change.ts";
import { type EditedList, type ListName, type Place, listChanges, listId } from "../packets/list-changes.ts";
import { type Sides, onSides } from "../sides.ts";
import { AclConfig, type ListUse, headerOf, listAt } from "./acl-config.ts";
import { DEFINITION } from "./object-groups.ts";
import type { Platform } from "./platforms.ts";

/** One configuration before and after a change. */
export interface CliChange {
  readonly platform: Platform;
  readonly root: Pattern;
  readonly trees: Sides<DataTree>;
  /** Of both sides. */
  readonly lines: readonly PlacedLine[];
}

/** A changed line without one of these words, in it or in its block's header, cannot attach or detach a list. */
const MAY_USE_LIST = /access|traffic-filter| acl | (?:source template|profile) |^(?:snmp-server|tftp-server|crypto) /u;
const PORT = /^(?:interface|template) /u;

export function aclChanges({ platform, root, trees, lines }: CliChange): readonly FilterChange[] {
  const byList = new Map<string, InstancePath[]>();
  const definitions: PlacedLine[] = [];
  const others: PlacedLine[] = [];
  for (const line of lines) {
    const top = line.above[0] ?? line;
    const list = listAt(top);
    if (list !== undefined) appendTo(byList, listId(list), pathOf(line));
    else if (DEFINITION.test(ownText(top))) definitions.push(line);
    else if (MAY_USE_LIST.test(`${headerOf(line)} ${shownLine(line).replace(/^switchport .*/u, "")}`))
      others.push(line);
  }
  if (byList.size + definitions.length + others.length === 0) return [];
  const before = new AclConfig(platform, root, trees.before);
  const after = new AclConfig(platform, root, trees.after, before);
  const configs = { before, after };
  const all = [...new Map([...before.lists, ...after.lists]).values()];
  const pathsOf = (list: ListName): readonly InstancePath[] => [
    ...(byList.get(listId(list)) ?? []),
    ...(definitions.length > 0 && namesEditedDefinition(configs, list) ? definitions.map(pathOf) : []),
  ];
  const mentions = { before: before.mentions(all), after: after.mentions(all) };
  const named = onSides((side) => Map.groupBy(mentions[side], listId));
  const edited = all.flatMap((list): EditedList | [] => {
    const paths = pathsOf(list);
    const exists = { before: before.lists.has(listId(list)), after: after.lists.has(listId(list)) };
    const uses = named.after.get(listId(list)) ?? [];
    const otherUses = [...new Set(uses.map(({ label }) => label))];
    const isSelector = uses.some(({ role }) => role === "other");
    const wasNamed = named.before.has(listId(list));
    return paths.length === 0 ? [] : { ...list, exists, paths, otherUses, wasNamed, isSelector };
  });
  const changes = listChanges({
    edited,
    places: [...attachedPlaces(platform, configs), ...lostUses(mentions)],
    rulesOf: (side, list) => configs[side].rulesOf(list),
  });
  return changes.length > 0 ? changes.map(forItsUsers) : unusedDefinitions(definitions);
}

/** Some users do not simply pass what the list permits. */
function forItsUsers(change: FilterChange): FilterChange {
  const { usedBy, verdict } = change;
  const has = (pattern: RegExp): boolean => usedBy.some((user) => pattern.test(user));
  const unknown = (reason: string): FilterChange => ({
    ...change,
    ...unknownDifference([reason]),
    mayOpen: change.mayOpen,
  });
  if (verdict === "same") return has(/^crypto /u) ? unknown("the single entries, which IPsec negotiates") : change;
  return has(/^line .* out$/u) ? unknown("access-class out, which tests the destination") : change;
}

/** The plan records them, so that its approval does not carry over once a list names one. */
function unusedDefinitions(lines: readonly PlacedLine[]): readonly FilterChange[] {
  const headers = new Set(lines.map(headerOf));
  return Array.from(headers, (header) => ({
    ...unknownDifference(["its users, among which is no access list"]),
    mayOpen: false,
    kind: header.slice(0, header.lastIndexOf(" ")),
    name: header.slice(header.lastIndexOf(" ") + 1),
    usedBy: [],
    paths: [],
    isIdle: true,
  }));
}

/** The identity of a rule has the lines of the groups that it names, after its own. */
function namesEditedDefinition({ before, after }: Sides<AclConfig>, list: ListName): boolean {
  const contents = (config: AclConfig): string =>
    config
      .rulesOf(list)
      .flatMap(({ identity }) => identity.split("\n").slice(1).filter(Boolean))
      .join("\n");
  return contents(before) !== contents(after);
}

function attachedPlaces(platform: Platform, configs: Sides<AclConfig>): readonly Place[] {
  const old = new Map(configs.before.attachments().map((use) => [use.id, use]));
  const next = new Map(configs.after.attachments().map((use) => [use.id, use]));
  return [...new Map([...old, ...next])].flatMap(([id, { label, version, line, through }]): Place | [] => {
    const uses = { before: old.get(id), after: next.get(id) };
    const outermost = through?.[0] ?? line;
    const block = outermost.above.length === 0 ? undefined : headerOf(outermost);
    const isBlockGone = uses.after === undefined && block !== undefined && !configs.after.hasBlock(block);
    if (isBlockGone && PORT.test(label)) return [];
    const lines = [uses.before, uses.after].flatMap((use) => use?.line ?? []);
    const isSame = lines.length === 2 && new Set(lines.map(shownLine)).size === 1;
    const sources = isSame ? [] : [uses.before, uses.after].flatMap((use) => use?.through ?? []).map(pathOf);
    return {
      label,
      version,
      names: { before: uses.before?.name, after: uses.after?.name },
      isNew: uses.before === undefined && PORT.test(label) && !configs.before.hasBlock(block ?? ""),
      paths: isSame ? [] : [...lines.map(pathOf), ...sources],
      partlyExplained: sources,
      doubt: isSame ? undefined : placeDoubt(platform, label, uses, isBlockGone),
    };
  });
}

function placeDoubt(
  platform: Platform,
  label: string,
  uses: Sides<ListUse | undefined>,
  isBlockGone: boolean,
): string | undefined {
  if (isBlockGone && label.startsWith("line ")) return "another grouping of the terminal lines";
  const isBuiltIn = (use: ListUse | undefined): boolean =>
    use === undefined || use.name === "default-control-plane-acl";
  if (platform === "eos" && label.includes("control-plane") && Object.values(uses).some(isBuiltIn))
    return "the built-in list of the control plane";
  if (uses.before === undefined || uses.after === undefined) return undefined;
  const coversVrfs = ({ line }: ListUse): boolean => shownLine(line).endsWith(" vrf-also");
  return coversVrfs(uses.before) === coversVrfs(uses.after) ? undefined : "vrf-also";
}

/** What the line did with its list is not modelled. Route maps and routing protocols are compared as routing policy. */
function lostUses({ before, after }: Sides<readonly ListUse[]>): readonly Place[] {
  const kept = new Set(after.map(({ id }) => id));
  return before
    .filter(({ id, role, label }) => !kept.has(id) && (role === "guard" || !/^(?:route-map|router) /u.test(label)))
    .map(({ label, version, name, line }) => ({
      label,
      version,
      names: { before: name, after: name },
      paths: [pathOf(line)],
      doubt: `the changed or removed line of ${label}`,
    }));
}
