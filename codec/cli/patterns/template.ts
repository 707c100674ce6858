/** Commands with variables: `/vrf $vrf > ip route $prefix $hop [tag $tag]`. */
import { sortNaturally } from "../../../model/natural-order.ts";
import { ipv4Prefix } from "../../../model/values/canonical-address.ts";
import { interfacesInRange } from "../grammar/interface-names.ts";
import { listDifference, listUnion } from "../grammar/spaced-lists.ts";
import { NotationError, type Variables, WILDCARD } from "../grammar/term.ts";
import { dotted, maskLength } from "../grammar/word-types.ts";
import { type Route, readRoute } from "./selector.ts";

export type Template = Route<string>;

const FUNCTIONS = new Map<string, (first: string, second: string) => string | number>([
  ["or", (first, second) => first || second],
  ["plus", (first, second) => Number(first) + Number(second)],
  ["subtract", (first, second) => Number(first) - Number(second)],
  ["times", (first, second) => Number(first) * Number(second)],
  ["divide", (first, second) => Math.floor(Number(first) / Number(second))],
  ["decimals", (text, count) => Number(text).toFixed(Math.min(Math.abs(Number(count)), 20))],
  ["min", (first, second) => Math.min(Number(first), Number(second))],
  ["next", (last, step) => (Math.floor(Number(last) / Number(step)) + 1) * Number(step)],
  ["union", (first, second) => sortNaturally(new Set(members(`${first} ${second}`)), String).join(" ")],
  ["append", (first, second) => [...new Set(members(`${first} ${second}`))].join(" ")],
  ["minus", without],
  ["list-union", listUnion],
  ["list-minus", listDifference],
  ["length", (netmask) => maskLength(netmask) ?? netmask],
  ["inverse", (mask) => mask.replaceAll(/\d+/gu, (octet) => String(255 - Number(octet)))],
  ["dotted", (text) => dotted(text) ?? text],
  ["interfaces", (range) => interfacesInRange(range).join(" ")],
  ["classful", classful],
]);

const VARIABLE = /\$([a-z]\w*(?:-\w+)*)/gu;
const CALL = /\$\(([^)]*)\)/gu;
const EXPRESSION = new RegExp(`( ?)(?:${VARIABLE.source}|${CALL.source})`, "gu");

/** Throws NotationError. */
export function checkFunctions(text: string): void {
  for (const [, call = ""] of text.matchAll(CALL)) {
    const [name = ""] = members(call);
    if (!FUNCTIONS.has(name))
      throw new NotationError(`no function ${name}; known: ${[...FUNCTIONS.keys()].join(", ")}`);
  }
}

/** Throws NotationError. */
export function readTemplates(text: string): readonly Template[] {
  checkFunctions(text);
  const commands = text.replace(/<([\w-]+)>/gu, "$$$1").split(" ; ");
  return commands.filter(Boolean).map((each) => readRoute(each, String));
}

/** Values are inserted last and once, so their text is never read as notation. */
export function filled(template: string, variables: Variables): string {
  const valueOf = (name: string): string => variables[name]?.replace(` ${WILDCARD}`, "") ?? "";
  const isBound = (part: string): boolean =>
    [...part.matchAll(VARIABLE)].every(([, name = ""]) => valueOf(name) !== "");
  const resultOf = (call: string): string => {
    const parts = members(call).map((each) => (each.startsWith("$") ? valueOf(each.slice(1)) : each));
    const [name = "", first = "", second = ""] = parts;
    return String(FUNCTIONS.get(name)?.(first, second));
  };
  return template
    .replace(/( ?)\[([^\]]*)\]/gu, (_, gap: string, part: string) => (isBound(part) ? gap + part : ""))
    .replace(EXPRESSION, (_, gap: string, name: string | undefined, call: string) => {
      const value = name === undefined ? resultOf(call) : valueOf(name);
      return value && gap + value;
    })
    .trim();
}

function members(text: string): readonly string[] {
  return text.split(" ").filter(Boolean);
}

function without(all: string, unwanted: string): string {
  const removed = new Set(members(unwanted));
  return members(all)
    .filter((each) => !removed.has(each))
    .join(" ");
}

function classful(address: string): string {
  const octet = Number.parseInt(address, 10);
  if (address === "0.0.0.0") return `${address}/0`;
  if (octet < 128) return ipv4Prefix(`${address}/8`);
  return ipv4Prefix(`${address}/${octet < 192 ? "16" : "24"}`);
}
