/** The filters of a configuration text, found without the product's parser. */
import { getOrCreate } from "../../../model/grouped.ts";

const ENTRY = String.raw`(?:seq (?<seq>\d+) )?(?<action>permit|deny)(?: (?<rule>.*))?$`;
const pattern = (text) => new RegExp(text, "u");

/** Entries that name their filter. */
const WHOLE_LINES = [
  ["access list", pattern(String.raw`^(?:(?<ip>ipv6) )?access-list (?<name>\S+) ${ENTRY}`)],
  ["prefix list", pattern(String.raw`^(?<ip>ip|ipv6) prefix-list (?<name>\S+) ${ENTRY}`)],
  ["as-path list", pattern(String.raw`^(?:ip|bgp) as-path access-list (?<name>\S+) ${ENTRY}`)],
  ...["community", "extcommunity", "large-community"].map((word) => [
    `${word} list`,
    pattern(String.raw`^(?:ip|bgp) ${word}-list (?:(?<style>standard|expanded|regexp) )?(?<name>\S+) ${ENTRY}`),
  ]),
];

const HEADERS = [
  ["access list", /^(?<ip>ip|ipv6) access-list (?:(?<style>standard|extended) )?(?<name>\S+)$/u],
  ["prefix list", /^(?<ip>ip|ipv6) prefix-list (?<name>\S+)$/u],
];

const MAP_ENTRY = /^route-map (?<name>\S+) (?<action>permit|deny)(?: (?<seq>\d+))?$/u;
const NESTED_ENTRY = /^(?:(?:seq |sequence )?(?<seq>\d+) )?(?<action>permit|deny|evaluate|dynamic) (?<rule>.*)$/u;
const CLAUSE = /^(?:match|set|continue|on-match|call|sub-route-map)\b/u;
const REMARK = /^(?:!|#|$|(?:sequence )?(?:\d+ )?remark|description|counters|statistics)/u;

function find(patterns, text) {
  const [kind, found] = patterns.find(([, each]) => each.test(text)) ?? [];
  if (found === undefined) return undefined;
  const { ip, ...groups } = found.exec(text).groups;
  return { kind, family: ip === "ipv6" ? "ipv6" : "ipv4", ...groups };
}

const keyOf = ({ kind, family, name }) => `${kind} ${family} ${name}`;

export class Filters {
  #filters = new Map();
  /** The access list, prefix list or route map entry that the next lines may belong to. */
  #open;

  constructor(platform, text) {
    this.platform = platform;
    this.lines = text.split("\n");
    for (const [at, line] of this.lines.entries()) this.#read(line.trim().replaceAll(/\s+/gu, " "), at);
    for (const { entries } of this.all) entries.sort((one, other) => one.order - other.order);
  }

  get all() {
    return [...this.#filters.values()];
  }

  /** Only access lists and prefix lists have a family. */
  get(kind, name, family = "ipv4") {
    return this.#filters.get(keyOf({ kind, family, name }));
  }

  #read(text, at) {
    if (REMARK.test(text)) return;
    const { filter, clauses } = this.#open ?? {};
    if (clauses !== undefined && CLAUSE.test(text)) clauses.push({ text, at });
    else if (filter !== undefined && NESTED_ENTRY.test(text)) this.#add(filter, NESTED_ENTRY.exec(text).groups, at);
    else this.#open = this.#readCommand(text, at);
  }

  #readCommand(text, at) {
    const mapEntry = find([["route map", MAP_ENTRY]], text);
    if (mapEntry !== undefined) return { clauses: this.#add(this.#filter(mapEntry), mapEntry, at).clauses };
    const entry = find(WHOLE_LINES, text);
    if (entry !== undefined) this.#add(this.#filter(entry), entry, at);
    const header = find(HEADERS, text);
    return header && { filter: this.#filter(header) };
  }

  #filter({ kind, family, name, style }) {
    return getOrCreate(this.#filters, keyOf({ kind, family, name }), () => ({
      kind,
      family,
      name,
      style,
      entries: [],
    }));
  }

  /** A repeated sequence number replaces an entry, or opens the entry of a route map again. */
  #add(filter, { seq, action, rule = "" }, at) {
    const [, trailing] = / sequence (\d+)$/u.exec(rule) ?? [];
    const number = seq ?? trailing;
    const step = this.platform === "frr" || (this.platform === "ios" && filter.kind === "prefix list") ? 5 : 10;
    const order = Number(number ?? Math.max(0, ...filter.entries.map((each) => each.order)) + step);
    const entry = { at, order, isNumbered: number !== undefined, action, rule: rule.replace(/ sequence \d+$/u, "") };
    const earlier = filter.entries.find((each) => each.order === order);
    if (earlier === undefined) filter.entries.push(Object.assign(entry, { clauses: [] }));
    return Object.assign(earlier ?? entry, entry);
  }
}
