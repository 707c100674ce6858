/** The routing policy of a CLI device before and after a change, and the filters that the change edits. */
import { statementsIn } from "../../../codec/cli/statements.ts";
import { appendTo, getOrCreate, groupBy } from "../../../model/grouped.ts";
import type { InstancePath } from "../../../model/path.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import { type PlacedLine, allLines, linesFrom, nestedText, pathOf, shownLine } from "../../cli/placed-lines.ts";
import { Filters } from "../../cli/policy/filters.ts";
import type { FilterName, PolicyLine, PolicyReader } from "../../cli/policy/policy-lines.ts";
import { RoutingPolicy } from "../../cli/policy/routing-policy.ts";
import type { Conditions } from "../conditions.ts";
import type { Diagram } from "../diagrams.ts";
import type { IpVersion } from "../fields.ts";
import { routeConditions } from "../routes/settings.ts";
import { SIDES, type Side, type Sides, onSides } from "../sides.ts";
import type { CliChange } from "./acl-changes.ts";
import { AclConfig } from "./acl-config.ts";
import { DefaultPolicy } from "./default-policy.ts";
import { PlatformMeaning, type Purpose } from "./platform-meaning.ts";
import type { Platform } from "./platforms.ts";
import { changedPolicyLines, exactLines } from "./route-lines.ts";

export interface Edit {
  readonly filter: FilterName;
  /** Of its changed lines. */
  readonly paths: readonly InstancePath[];
}

const VERSION_CLAUSES: readonly (readonly [IpVersion, RegExp])[] = [
  ["ipv4", /^(?:match ip address|set ip next-hop) /u],
  ["ipv6", /^(?:match ipv6 address|set ipv6 next-hop) /u],
];
const DEFINITION = /^(?!no )(?:\S+ ){0,2}(?:route-map|\S+-list) /u;
const STRAY_USE = /(?<=(?: map|(?<!class|policy|access|crypto|^route)-map|(?<!service|peer)-policy| gateway) )(\S+)/gu;
/** A map of such a line selects packets, not routes. */
export const PACKET_LINE: RegExp = /(?:^| )(?:policy route-map|nat) /u;
const ROUTING_LINE = /^(?:(?:ipv6 )?router|vrf|ip vrf) |^ip(?:v6)? (?:protocol|nht) /u;

export class PolicySides {
  readonly conditions: Conditions = routeConditions();
  readonly policies: Sides<RoutingPolicy>;
  readonly defaults: Sides<DefaultPolicy>;
  /** Of both sides. */
  readonly changed: readonly PolicyLine[];
  readonly edits: readonly Edit[];
  /** For each filter, the edits that may change its result. */
  readonly #editsBehind = new Map<string, Edit[]>();
  readonly #after: DataTree;
  readonly #platform: Platform;
  readonly #endUsers = new Map<string, readonly string[]>();
  readonly #purposes = new Map<string, Purpose>();
  /** The lines that seem to name a filter, but are not among the profile's `uses`, by that name. */
  readonly #strayUses: ReadonlyMap<string, readonly string[]>;

  constructor(change: CliChange, reader: PolicyReader) {
    const { platform, root, trees } = change;
    const { conditions } = this;
    this.#after = trees.after;
    this.#platform = platform;
    const lines = onSides((side) => exactLines(platform, reader.readConfiguration(root, trees[side])));
    this.defaults = onSides((side) => new DefaultPolicy(change, side));
    const rules = new Map<string, Diagram>();
    this.policies = onSides((side) => {
      let lists: AclConfig | undefined;
      const meaning = new PlatformMeaning({
        conditions,
        platform,
        rules,
        missingPolicy: this.defaults[side].forUndefinedFilters,
        unreadLines: unreadDefinitions(change, side, reader),
        existedBefore: ({ id }) => this.policies.before.filters.has(id),
        purposeOf: (list) => this.purposeOf(list),
        usersOf: (map) => this.endUsers(map),
        selectsPackets: (map) => this.selectsPackets(map),
        packetRules: (name) =>
          (lists ??= new AclConfig(platform, root, trees[side])).rulesOf({ version: "ipv4", name }),
      });
      return new RoutingPolicy(reader.source.peers, new Filters(conditions.diagrams, meaning), lines[side]);
    });
    this.#strayUses = strayUses(change, reader);
    this.changed = changedPolicyLines(lines.before, lines.after);
    this.edits = groupBy(this.changed, ({ part }) => part?.filter.id ?? "").flatMap((own) => {
      const filter = own[0].part?.filter;
      return filter === undefined ? [] : { filter, paths: own.map(({ line }) => pathOf(line)) };
    });
    for (const edit of this.edits)
      for (const id of this.#dependents(edit.filter)) appendTo(this.#editsBehind, id, edit);
  }

  editsBehind(filters: readonly FilterName[]): readonly Edit[] {
    return [...new Set(filters.flatMap(({ id }) => this.#editsBehind.get(id) ?? []))];
  }

  /** The block or peer around the line exists after the change. */
  keepsBlockOf(line: PlacedLine): boolean {
    return line.above.length === 0 || findNode(this.#after, pathOf(line).slice(0, -1)) !== undefined;
  }

  /** A prefix list has its own IP version. A map has those of its clauses, and those of its users. */
  versionsOf({ id, source }: FilterName, ofUsers: readonly IpVersion[]): readonly IpVersion[] {
    if (source.kind.startsWith("ipv6")) return ["ipv6"];
    if (source.prefixes === true || source.kind === "access-list") return ["ipv4"];
    const lines = SIDES.flatMap((side) => this.policies[side].filters.entriesOf(id).flat());
    const ofClauses = lines.flatMap(({ text }) => VERSION_CLAUSES.filter(([, start]) => start.test(text)));
    const named = new Set([...ofClauses.map(([version]) => version), ...ofUsers]);
    return named.size === 0 ? ["ipv4"] : [...named].sort();
  }

  purposeOf(filter: FilterName): Purpose {
    return getOrCreate(this.#purposes, filter.id, () => {
      const texts = this.endUsers(filter);
      if (texts.every((text) => text.startsWith("router bgp ") && !text.includes(" redistribute "))) return "bgp";
      return texts.every((text) => ROUTING_LINE.test(text)) ? "routes" : "packets";
    });
  }

  /** An IOS map whose only users are IPv4 policy routing and NAT. */
  selectsPackets(filter: FilterName): boolean {
    if (this.#platform !== "ios" || filter.source.clauses === undefined) return false;
    const texts = this.endUsers(filter);
    return texts.length > 0 && texts.every((text) => PACKET_LINE.test(text) && !text.includes("ipv6 "));
  }

  /** Of the filter, and of those that use it. */
  strayUsesOf(filter: FilterName): readonly string[] {
    const names = Array.from(this.#dependents(filter), (id) => id.slice(id.lastIndexOf(" ") + 1));
    return names.flatMap((name) => this.#strayUses.get(name) ?? []);
  }

  /** The lines outside all filters that use it, directly or not. */
  endUsers(filter: FilterName): readonly string[] {
    return getOrCreate(this.#endUsers, filter.id, () => {
      const filters = [...this.#dependents(filter)];
      const users = SIDES.flatMap((side) => filters.flatMap((id) => this.policies[side].filters.usersOf(id)));
      return users.flatMap(({ part, line }) => (part === undefined ? nestedText(line) : []));
    });
  }

  /** The filter, and those that use it on either side. */
  #dependents({ id }: FilterName): ReadonlySet<string> {
    const { before, after } = this.policies;
    return before.filters.withDependents([id]).union(after.filters.withDependents([id]));
  }
}

function strayUses({ root, trees }: CliChange, reader: PolicyReader): ReadonlyMap<string, readonly string[]> {
  const uses = new Map<string, string[]>();
  for (const line of allLines(root, trees.after.roots)) {
    const text = shownLine(line);
    const names = Array.from(text.matchAll(STRAY_USE), ([, name = ""]) => name);
    if (names.length === 0 || line.pattern.has.inline !== undefined || /^(?:description|remark) /u.test(text)) continue;
    const known = reader.read(line);
    const explained = [known?.part?.filter, known?.unnumberedIn, ...(known?.uses ?? [])].map((each) => each?.name);
    for (const name of names) if (!explained.includes(name)) appendTo(uses, name, nestedText(line));
  }
  return uses;
}

/** Such as `route-map OUT` without an action and a number. The filter would otherwise count as missing. */
function unreadDefinitions(
  { root, trees }: CliChange,
  side: Side,
  reader: PolicyReader,
): (filter: FilterName) => readonly string[] {
  let unread: readonly PlacedLine[] | undefined;
  const isUnread = (top: PlacedLine): boolean =>
    DEFINITION.test(shownLine(top)) &&
    reader.readAll(linesFrom(top)).every(({ part, unnumberedIn }) => !(part ?? unnumberedIn));
  return ({ name, source }) => {
    unread ??= statementsIn(root, trees[side].roots)
      .map((top) => ({ ...top, above: [] }))
      .filter(isUnread);
    const keyword = /route-map|prefix-list|as-path|community/u.exec(source.kind)?.[0];
    const own = unread.filter((top) => {
      const text = shownLine(top);
      return keyword !== undefined && text.includes(keyword) && text.split(" ").includes(name);
    });
    return own.flatMap(linesFrom).map(shownLine);
  };
}
