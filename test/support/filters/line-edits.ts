/** Random edits of one line of a filter. Each result is a text that a device would accept. */
import { BITS } from "./addresses.ts";
import { Filters } from "./filter-lines.ts";
import { parseRange } from "./route-lists.ts";

const flipped = (line) =>
  line.replace(/(?<= |^)(?:permit|deny)(?= |$)/u, (word) => (word === "deny" ? "permit" : "deny"));

/** The numbers of a rule that are no part of a name, a wildcard or a mask. */
const VALUE = /(?<![\w-])(?<! (?:0|255)\.[\d.]*)(?!(?:0|255)\.)\d+(?![\w-])/gu;

function withOtherValue(dice, line, rule) {
  const found = dice.pick([...` ${rule}`.matchAll(VALUE)]);
  const start = line.lastIndexOf(rule);
  if (found === undefined || start < 0) return undefined;
  const value = Number(found[0]) + dice.pick([-1, 1, 1, 2, 8]);
  const isByte = /[.]$/u.test(rule.slice(0, found.index - 1)) || rule[found.index - 1 + found[0].length] === ".";
  if (value < 1 || value > (isByte ? 254 : 65_534)) return undefined;
  const at = start + found.index - 1;
  return line.slice(0, at) + value + line.slice(at + found[0].length);
}

function withOrder(line, entry, order) {
  const number = new RegExp(
    String.raw`(?<=^\s*|seq |sequence )${entry.order}(?= |$)|(?<=^route-map \S+ +\w+ +)\d+`,
    "u",
  );
  return entry.isNumbered ? line.replace(number, String(order)) : line;
}

/** A free sequence number and the line before which it belongs, next to another entry. */
function placeBeside(dice, filter, neighbor) {
  const isBefore = dice.oneIn(2);
  const order = neighbor.order + (isBefore ? -1 : 1);
  const isFree = order > 0 && filter.entries.every((entry) => entry.order !== order);
  return isFree ? { order, at: isBefore ? neighbor.at : (neighbor.clauses.at(-1) ?? neighbor).at + 1 } : undefined;
}

/** The entry of a route map takes its clauses and its description with it. */
function linesOf(lines, filter, entry) {
  let end = (entry.clauses.at(-1) ?? entry).at + 1;
  while (filter.kind === "route map" && /^\s*(?:description |exit$)/u.test(lines[end] ?? "")) end++;
  return lines.slice(entry.at, end);
}

const ENTRY_EDITS = {
  delete: ({ lines, filter, entry }) => lines.toSpliced(entry.at, linesOf(lines, filter, entry).length),
  flip: ({ lines, entry }) => lines.with(entry.at, flipped(lines[entry.at])),
  change: ({ dice, lines, entry }) => {
    const line = withOtherValue(dice, lines[entry.at], entry.rule);
    return line && lines.with(entry.at, line);
  },
  insert: ({ dice, lines, filter, entry }) => {
    const line = withOtherValue(dice, lines[entry.at], entry.rule);
    const place = placeBeside(dice, filter, entry);
    if (line === undefined || place === undefined) return undefined;
    return lines.toSpliced(place.at, 0, withOrder(dice.oneIn(2) ? flipped(line) : line, entry, place.order));
  },
  move: ({ dice, lines, filter, entry }) => {
    const neighbor = dice.pick(filter.entries);
    const place = placeBeside(dice, filter, neighbor);
    if (place === undefined || neighbor === entry) return undefined;
    const [first, ...rest] = linesOf(lines, filter, entry);
    const at =
      filter.kind === "route map" && place.at > neighbor.at
        ? neighbor.at + linesOf(lines, filter, neighbor).length
        : place.at;
    const others = lines.toSpliced(entry.at, rest.length + 1);
    return others.toSpliced(
      at > entry.at ? at - rest.length - 1 : at,
      0,
      withOrder(first, entry, place.order),
      ...rest,
    );
  },
  "delete a clause": ({ dice, lines, entry }) => {
    const clause = dice.pick(entry.clauses);
    return clause && lines.toSpliced(clause.at, 1);
  },
  "change a clause": ({ dice, lines, entry }) => {
    const clause = dice.pick(entry.clauses.filter(({ text }) => text.startsWith("set ")));
    const line = clause && withOtherValue(dice, lines[clause.at], clause.text);
    return line && lines.with(clause.at, line);
  },
};

function isValidRule({ kind, family }, rule) {
  const [, first, last] = /range (\d+) (\d+)/u.exec(rule) ?? [];
  if (Number(first) > Number(last) || (family === "ipv4" && /\/(?:3[3-9]|4\d)\b/u.test(rule))) return false;
  if (kind !== "prefix list") return true;
  const range = parseRange(rule, family);
  if (range === undefined || (range.base & range.wildcard) !== 0n) return false;
  return range.length <= range.shortest && range.shortest <= range.longest && range.longest <= BITS[family];
}

/** Whether the new entries are well formed, and repeat no other. */
function isAcceptable(old, edited) {
  const known = new Set(old.entries.map(({ rule }) => rule));
  const repeats = ({ entries }) => entries.length - new Set(entries.map(({ rule }) => rule)).size;
  const added = edited.entries.filter(({ rule }) => !known.has(rule));
  return added.every(({ rule }) => isValidRule(old, rule)) && repeats(edited) <= repeats(old);
}

/** Undefined if the drawn edit does not fit the drawn entry. Each filter is as likely as another. */
export function lineEdit(dice, before) {
  const filter = dice.pick(before.all.filter(({ entries }) => entries.length > 0));
  const [edit, apply] = dice.pick(Object.entries(ENTRY_EDITS));
  const lines = filter && apply({ dice, lines: before.lines, filter, entry: dice.pick(filter.entries) });
  if (lines === undefined || lines.join("\n") === before.lines.join("\n")) return undefined;
  const after = new Filters(before.platform, lines.join("\n"));
  const edited = after.get(filter.kind, filter.name, filter.family);
  return edited === undefined || isAcceptable(filter, edited) ? { edit, filter, after } : undefined;
}
