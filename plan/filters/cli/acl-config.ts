/** The access lists of one IOS or EOS configuration, and the lines that use them. */
import type { Pattern } from "../../../codec/cli/pattern.ts";
import { STEP } from "../../../codec/cli/lists/entries.ts";
import { type Statement, ownText, statementsIn } from "../../../codec/cli/statements.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { type DataTree, childrenIn } from "../../../model/tree.ts";
import { type PlacedLine, blocksAround, linesFrom, nestedText, pathOf, shownLine } from "../../cli/placed-lines.ts";
import type { IpVersion } from "../fields.ts";
import { type ListName, listId } from "../packets/list-changes.ts";
import { IMPLICIT_PERMITS, type PacketRule, ruleForAll, unknownRules } from "../packets/packet-rules.ts";
import { readAclEntry } from "./acl-entry.ts";
import { DEFINITION, ObjectGroups } from "./object-groups.ts";
import type { Platform } from "./platforms.ts";

export interface ListUse extends ListName {
  /** It identifies the use on both sides of a change. */
  readonly id: string;
  readonly label: string;
  readonly line: PlacedLine;
  /** The lines by which an interface inherits `line` from a template, its own first. */
  readonly through?: readonly PlacedLine[];
  /** `filter`: without the line, all packets pass. `guard`: it restricts a service in another way. */
  readonly role: "filter" | "guard" | "other";
}

const LIST = /^(?:(?:ip|(?<ipv6>ipv6)) access-list (?:standard |extended )?(?<name>\S+)|access-list (?<number>\d+))$/u;
/** Other numbers are lists of MAC addresses or other protocols. */
const IP_NUMBER = /^(?:1?\d?\d|1[3-9]\d\d|2[0-6]\d\d)$/u;
const MIXED = "the order of entries with and without sequence numbers";
const NO_ENTRY = /^(?:remark\b|!|(?:counters|statistics) per-entry)/u;
const NUMBERED = /^(?:(?:sequence )?(?<seq>\d+) +)?(?<rule>.*?)(?: sequence (?<last>\d+))?$/su;

const ATTACHMENT =
  /^(?<place>(?:(?:interface|template|line|management|system control-plane|control-plane)\b.*) > |ip http )(?:command )?(?:ip |(?<ipv6>ipv6) )?(?:access-group|access-class|traffic-filter) (?:ipv4 |(?<named>ipv6) )?(?<name>\S+)(?<rest>.*)$/u;
/** IOS calls it a template, and EOS a profile. */
const TEMPLATE = /^(?:template|interface profile) (?<name>\S+)$/u;
const TEMPLATE_USE = /^(?:interface|template) [^>]+ > (?:source template|profile) (?<name>\S+)$/u;
const GUARD =
  /^(?:snmp-server|ntp|ip ssh|ip http|login|netconf|restconf|username|tftp-server) |^router .* > ip(?:v6)? access-group /u;
/** Any word may be a name, but a number is one only after these. */
const BEFORE_NUMBER =
  /(?:list|address|access|acl|access-\w+|filter|boundary|R[OW]|peer|serve|-only|source|group-\w+)$/u;
const BEFORE_OTHER_NAME = /^(?:vrf|forwarding|definition|instance|hostname|class|input|output)$/u;
const NO_USE = /^(?:description|remark|banner|name |!)|\bdescription /u;

/** The list that a top-level line defines. */
export function listAt(top: Pick<PlacedLine, "pattern" | "node">): ListName | undefined {
  if (!/access-list/u.test(top.pattern.name)) return undefined;
  const { ipv6, name, number } = LIST.exec(ownText(top))?.groups ?? {};
  if (number !== undefined) return IP_NUMBER.test(number) ? { version: "ipv4", name: number } : undefined;
  return name === undefined ? undefined : { version: ipv6 === undefined ? "ipv4" : "ipv6", name };
}

export class AclConfig {
  readonly lists = new Map<string, ListName>();
  readonly #platform: Platform;
  readonly #blocks = new Map<string, PlacedLine[]>();
  readonly #others: PlacedLine[] = [];
  readonly #groups: ObjectGroups;
  readonly #rules = new Map<string, readonly PacketRule[]>();
  /** For the entries that name no group. Both sides of a change share it. */
  readonly #parsed: Map<string, readonly PacketRule[]>;
  #headers: ReadonlySet<string> | undefined;
  #texts: readonly (readonly [line: PlacedLine, text: string])[] | undefined;

  constructor(platform: Platform, root: Pattern, tree: DataTree, other?: AclConfig) {
    this.#platform = platform;
    this.#parsed = other === undefined ? new Map<string, readonly PacketRule[]>() : other.#parsed;
    const definitions = new Map<string, readonly string[]>();
    for (const statement of statementsIn(root, tree.roots)) {
      const top = { ...statement, above: [] };
      const list = listAt(top);
      if (list !== undefined) {
        this.lists.set(listId(list), list);
        appendTo(this.#blocks, listId(list), top);
      } else if (DEFINITION.test(ownText(top))) definitions.set(ownText(top), memberLines(top));
      else this.#others.push(top);
    }
    this.#groups = new ObjectGroups(definitions);
  }

  /** A list that is missing or has no entries permits everything. */
  rulesOf(list: ListName): readonly PacketRule[] {
    return getOrCreate(this.#rules, listId(list), () => {
      const blocks = this.#blocks.get(listId(list)) ?? [];
      const lines = blocks.flatMap(childLines);
      if (blocks.some(mixesNumbers)) return [...unknownRules(MIXED, lines.join(" ")), ruleForAll(false)];
      const rules = inSequence(lines).flatMap((rule) => this.#read(rule, list.version));
      if (rules.length === 0) return [ruleForAll(true)];
      const implied = IMPLICIT_PERMITS[this.#platform === "ios" ? "neighborDiscovery" : "icmpv6"];
      return [...rules, ...(list.version === "ipv6" ? [implied] : []), ruleForAll(false)];
    });
  }

  /** An interface's own list replaces that of its template. */
  attachments(): readonly ListUse[] {
    const own = this.#lines().flatMap(([line, text]) => attachmentIn(line, text) ?? []);
    const sources = this.#lines().flatMap(([line, text]) => {
      const template = TEMPLATE_USE.exec(text)?.groups?.["name"];
      return template === undefined ? [] : { line, template };
    });
    const users = Map.groupBy(sources, ({ template }) => template);
    const all = new Map(own.map((use) => [use.id, use]));
    // The loop also visits the entries that it adds, because a template may use another.
    for (const use of all.values()) {
      const header = headerOf(use.through?.[0] ?? use.line);
      for (const { line } of users.get(TEMPLATE.exec(header)?.groups?.["name"] ?? "") ?? []) {
        const label = headerOf(line) + use.label.slice(header.length);
        const id = `${use.version} ${label}`;
        if (!all.has(id)) all.set(id, { ...use, id, label, through: [line, ...(use.through ?? [])] });
      }
    }
    return [...all.values()];
  }

  /** Every other line that has the name of one of these lists. */
  mentions(lists: readonly ListName[]): readonly ListUse[] {
    const byName = Map.groupBy(lists, ({ name }) => name);
    return this.#lines().flatMap(([line, text]) => {
      const words = shownLine(line).split(" ");
      const named = words.flatMap((word, at) =>
        byName.has(word) && mayNameList(words, at) ? (byName.get(word) ?? []) : [],
      );
      if (named.length === 0 || NO_USE.test(shownLine(line)) || attachmentIn(line, text) !== undefined) return [];
      if (isAboutNamesake(line, words)) return [];
      // A later word may be a community string.
      const label = blocksAround(line).map(shownLine)[0] ?? words.slice(0, 2).join(" ");
      return named.map((list) => ({
        ...list,
        id: `${formatInstancePath(pathOf(line))} ${text}`,
        label,
        line,
        role: GUARD.test(text) ? "guard" : "other",
      }));
    });
  }

  hasBlock(header: string): boolean {
    return (this.#headers ??= new Set(this.#others.map((top) => ownText(top)))).has(header);
  }

  #lines(): readonly (readonly [PlacedLine, string])[] {
    return (this.#texts ??= this.#others.flatMap(linesFrom).map((line) => [line, nestedText(line)] as const));
  }

  #read(rule: string, version: IpVersion): readonly PacketRule[] {
    const read = (): readonly PacketRule[] => readAclEntry(rule, version, this.#groups);
    return /group|time-range/u.test(rule) ? read() : getOrCreate(this.#parsed, `${version} ${rule}`, read);
  }
}

/** The top-level line that it is or lies in. */
export function headerOf(line: PlacedLine): string {
  return ownText(line.above[0] ?? line);
}

function attachmentIn(line: PlacedLine, text: string): ListUse | undefined {
  const { place, ipv6, named, name, rest = "" } = ATTACHMENT.exec(text)?.groups ?? {};
  if (place === undefined || name === undefined) return undefined;
  const version = (ipv6 ?? named) === undefined ? "ipv4" : "ipv6";
  const label = `${place.replaceAll(" > ", " ").trimEnd()}${rest.replace(" vrf-also", "")}`;
  return { version, name, id: `${version} ${label}`, label, line, role: "filter" };
}

function mayNameList(words: readonly string[], at: number): boolean {
  const previous = words[at - 1];
  if (previous === undefined || BEFORE_OTHER_NAME.test(previous)) return false;
  const isListed = words.slice(0, 3).join(" ") === "match ip address";
  return !/^\d+$/u.test(words[at] ?? "") || isListed || BEFORE_NUMBER.test(previous);
}

/** A route map or another kind of list may have the same name. */
function isAboutNamesake({ above }: PlacedLine, words: readonly string[]): boolean {
  const isHeader = above.length === 0 && /^(?:route|class|policy)-map$/u.test(words[0] ?? "");
  const namesOtherKind = words.some((word) => /^(?:prefix|community|filter)-list$|^(?:as-path|route-map)$/u.test(word));
  return isHeader || (namesOtherKind && !words.includes("list"));
}

function childLines(block: PlacedLine): readonly string[] {
  return statementsIn(block.pattern, childrenIn(block.node)).map((line) => ownText(line));
}

/** A configuration keeps the order of entries without a number, but not their places among the numbered ones. */
function mixesNumbers(block: PlacedLine): boolean {
  const lines = statementsIn(block.pattern, childrenIn(block.node));
  const isEntry = (line: Statement): boolean => /^(?:\d+ )?(?:permit|deny) /u.test(ownText(line));
  return [true, false].every((isOrdered) =>
    lines.some((line) => line.pattern.isOrdered === isOrdered && isEntry(line)),
  );
}

function memberLines(block: PlacedLine): readonly string[] {
  return childLines(block).filter((line) => !line.startsWith("description "));
}

/** The rules in the order in which the device tries them. A line without a number follows the one above it. */
function inSequence(lines: readonly string[]): readonly string[] {
  let previous = 0;
  const entries = lines.map((line) => {
    const { seq, rule = "", last } = NUMBERED.exec(line)?.groups ?? {};
    const isEntry = !NO_ENTRY.test(rule);
    previous = Number(seq ?? (isEntry ? last : undefined) ?? previous + (isEntry ? STEP : 0));
    return { seq: previous, rule, isEntry };
  });
  const sorted = entries.filter(({ isEntry }) => isEntry).sort((a, b) => a.seq - b.seq);
  return sorted.map(({ rule }) => rule);
}
