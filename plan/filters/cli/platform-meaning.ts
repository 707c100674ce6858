/** The meaning of filter lines on one platform, as far as it is modelled. */
import { getOrCreate, groupBy } from "../../../model/grouped.ts";
import type { Doubtful, Filters, LineMeaning } from "../../cli/policy/filters.ts";
import type { FilterName, FilterPart, PolicyLine } from "../../cli/policy/policy-lines.ts";
import type { AttributeTest, Conditions } from "../conditions.ts";
import { BLOCK, type Diagram, PASS } from "../diagrams.ts";
import { bitsSet } from "../fields.ts";
import { type PacketRule, permittedPackets } from "../packets/packet-rules.ts";
import { VERSION_BIT, prefixRule } from "../prefix-rule.ts";
import { setting, together } from "../routes/settings.ts";
import { intersection, union } from "../sets.ts";
import { answerAfter, clauseTests } from "./attribute-clauses.ts";
import { isEvaluatedByAll } from "./clause-users.ts";
import * as rules from "./list-rules.ts";
import type { Platform } from "./platforms.ts";

/** What an access list selects. Outside routing protocols it selects packets, as for NAT or policy routing. */
export type Purpose = "bgp" | "routes" | "packets";

export interface MeaningContext {
  readonly conditions: Conditions;
  readonly platform: Platform;
  readonly purposeOf: (list: FilterName) => Purpose;
  /** The lines outside all filters that use it. */
  readonly usersOf: (map: FilterName) => readonly string[];
  /** The map is used only for policy routing or NAT. */
  readonly selectsPackets: (map: FilterName) => boolean;
  /** Of an IPv4 access list. */
  readonly packetRules: (name: string) => readonly PacketRule[];
  /** A line changes what a missing filter does. */
  readonly missingPolicy: string | undefined;
  /** The lines of a block that seems to define this filter, in a form that the profile does not know. */
  readonly unreadLines: (filter: FilterName) => readonly string[];
  readonly existedBefore: (filter: FilterName) => boolean;
  /** The diagrams of rules, which both sides of a change share. */
  readonly rules: Map<string, Diagram>;
}

/** The clauses that test a route with a list in the usual way. */
const LIST_MATCH = /^match (?:(?<version>ip|ipv6) address|as-path|community|extcommunity|large-community) /u;
const PACKET_MATCH = /^match ip address (?!prefix-list )/u;
const EXPANDED = /-list (?:expanded|regexp|[1-5]\d\d) /u;

export class PlatformMeaning implements LineMeaning {
  readonly #context: MeaningContext;

  constructor(context: MeaningContext) {
    this.#context = context;
  }

  rule({ filter, value }: FilterPart, { text }: PolicyLine): Diagram {
    if (value === undefined || filter.source.any?.includes(value) === true) return PASS;
    const isExpanded = EXPANDED.test(text);
    const purpose = filter.source.kind.endsWith("access-list") ? this.#context.purposeOf(filter) : undefined;
    const meaning = [filter.source.kind, isExpanded, purpose, value].join(" ");
    return getOrCreate(this.#context.rules, meaning, () => {
      const exact =
        purpose === undefined ? this.#listRule(filter, value, isExpanded) : this.#accessRule(value, purpose);
      return exact ?? this.#context.conditions.unmodelled(text, meaning);
    });
  }

  match(line: PolicyLine, filters: Filters): Diagram {
    const { conditions, platform, selectsPackets, usersOf } = this.#context;
    const map = line.part?.filter;
    if (map === undefined || !isEvaluatedByAll(platform, line.text, usersOf(map)))
      return this.#unmodelledMatch(line, filters);
    const tests = clauseTests(platform, line.text);
    if (selectsPackets(map)) return this.#packetMatch(line, tests);
    return tests === undefined ? this.#listMatch(line, filters) : conditions.anyOf(tests);
  }

  /** An IOS policy list that denies rejects its routes, even if the entry's other clauses do not match them. */
  rejected({ text }: PolicyLine): Diagram {
    return text.startsWith("match policy-list ") ? this.#context.conditions.unmodelled(text, `deny ${text}`) : BLOCK;
  }

  #unmodelledMatch(line: PolicyLine, filters: Filters): Diagram {
    return this.#context.conditions.unmodelled(line.text, setting(line.text, contentOf(line, filters)));
  }

  #packetMatch({ text, uses }: PolicyLine, tests: readonly AttributeTest[] = []): Diagram {
    const { conditions, packetRules } = this.#context;
    if (tests[0]?.attribute === "interfaces") return conditions.anyOf(tests);
    if (!PACKET_MATCH.test(text)) return conditions.unmodelled(text);
    const lists = uses.map(({ name }) => permittedPackets(conditions, packetRules(name)));
    return union(conditions.diagrams, lists);
  }

  #listMatch(line: PolicyLine, filters: Filters): Diagram {
    const { conditions, platform } = this.#context;
    const { diagrams } = conditions;
    const { text, uses } = line;
    const usual = LIST_MATCH.exec(text);
    const version = usual?.groups?.["version"];
    // Only FRR is known to treat a missing list of communities or AS paths in one way.
    const isDefined = platform === "frr" || version !== undefined || uses.every(({ id }) => filters.has(id));
    if (usual === null || uses[0]?.isVariant !== false || !isDefined) return this.#unmodelledMatch(line, filters);
    const needsAll = platform === "eos" && !text.includes(" or-results ") && version === undefined;
    const lists = needsAll
      ? intersection(
          diagrams,
          uses.map((use) => filters.diagramOf(use)),
        )
      : filters.permittedByAny(uses);
    if (version === undefined) return lists;
    const isOwnVersion = bitsSet(diagrams, 0, VERSION_BIT[version === "ip" ? "ipv4" : "ipv6"]);
    const other = `"match ${version} address" on routes of the other IP version`;
    return diagrams.choice(isOwnVersion, lists, platform === "frr" ? BLOCK : conditions.unmodelled(other));
  }

  settings(lines: readonly PolicyLine[], filters: Filters): Diagram {
    const attributes = groupBy(lines, ({ part }) => part?.value ?? "").map((same) => {
      const settings = same.map((line) => setting(line.text, contentOf(line, filters)));
      return [same[0].part?.value ?? "", together(settings)] as const;
    });
    return this.#context.conditions.diagrams.passWith(Object.fromEntries(attributes));
  }

  /** A later entry tests the route as it arrived on EOS, and as it was changed on FRR. For others that is not established. */
  series(earlier: Diagram, later: Diagram): Diagram {
    const { conditions, platform } = this.#context;
    if (platform === "eos") return conditions.diagrams.series(earlier, later);
    return conditions.series(earlier, later, platform === "frr" ? answerAfter : undefined);
  }

  afterLastEntry({ text }: PolicyLine): Diagram {
    const { conditions, platform } = this.#context;
    return platform === "frr"
      ? BLOCK
      : conditions.unmodelled(`${text}, for routes that no later entry matches`, "continue");
  }

  /** FRR goes on with the next higher entry. EOS has been seen to accept the route at once. */
  missingTarget({ text }: PolicyLine, later: Diagram): Diagram {
    const { conditions, platform } = this.#context;
    if (platform === "frr") return later;
    return conditions.diagrams.choice(conditions.unmodelled(`${text}, which names no entry`), later, PASS);
  }

  /** FRR ends at a `deny` entry. On EOS the last entry that matches decides. For others that is not established. */
  continuedDenial(line: PolicyLine, later: (doubtful: Doubtful) => Diagram): Diagram {
    const { conditions, platform } = this.#context;
    if (platform === "frr") return BLOCK;
    const doubtful: Doubtful = ({ text }, one, other) =>
      conditions.diagrams.choice(conditions.unmodelled(`${text} in a deny entry`), one, other);
    return platform === "eos" ? later(doubtful) : doubtful(line, later(doubtful), BLOCK);
  }

  /** FRR skips it. But unless Tenure now deletes it as a whole, the map may exist without entries, unprinted, and deny. */
  missingCall(map: FilterName, filters: Filters): Diagram {
    const { conditions, existedBefore } = this.#context;
    const isDeleted = existedBefore(map) && !filters.isBound(map.id);
    return isDeleted ? PASS : conditions.unmodelled(`the call of ${map.id}, which has no entries`);
  }

  withoutEntries(filter: FilterName, isDefined: boolean): Diagram {
    const { source } = filter;
    const { conditions, missingPolicy, unreadLines } = this.#context;
    const unread = unreadLines(filter);
    if (unread[0] !== undefined) return conditions.unmodelled(unread[0], unread.join("\n"));
    if (!isDefined && missingPolicy !== undefined) return conditions.unmodelled(missingPolicy);
    return (isDefined ? source.empty : source.missing) === "permit" ? PASS : BLOCK;
  }

  #listRule({ source }: FilterName, rule: string, isExpanded: boolean): Diagram | undefined {
    const { conditions, platform } = this.#context;
    // FRR takes `ge 0` for no bound, so `0.0.0.0/0 ge 0` is only the default route.
    if (source.prefixes === true)
      return prefixRule(conditions.diagrams, platform === "frr" ? rule.replace(/ ge 0$/u, "") : rule);
    if (platform === "other") return undefined;
    if (source.kind.startsWith("as-path")) return rules.asPathRule(conditions, platform, rule);
    if (source.kind.startsWith("community"))
      return (isExpanded ? rules.expandedCommunityRule : rules.communityRule)(conditions, platform, rule);
    if (isExpanded) return undefined;
    return (source.kind.startsWith("large") ? rules.largeCommunityRule : rules.extendedCommunityRule)(conditions, rule);
  }

  #accessRule(rule: string, purpose: Purpose): Diagram | undefined {
    const { conditions, platform } = this.#context;
    if (purpose === "packets" || platform === "other") return undefined;
    const own = platform === "frr" ? rules.zebraRule(conditions.diagrams, rule) : undefined;
    return own ?? rules.wildcardRule(conditions.diagrams, rule, purpose === "bgp" || platform === "frr");
  }
}

/** It differs if one of the filters that the line names does. A line may use the values of a list, not only its result. */
function contentOf({ uses }: PolicyLine, filters: Filters): string {
  const contents = uses.map((use) => {
    const rules = filters
      .entriesOf(use.id)
      .flatMap((lines) => lines.flatMap(({ part }) => (part?.role === "entry" ? (part.value ?? []) : [])));
    const values = use.source.prefixes === true ? [] : rules;
    return [filters.diagramOf(use).id, filters.has(use.id), ...values].join(" ");
  });
  return contents.join(" ");
}
