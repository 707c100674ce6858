/** The words for a set of routes mean that set, and the expressions of AS paths match as JavaScript's do. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isFoundIn, readExpression } from "../../../plan/filters/routes/route-expression.ts";
import { filterChanges } from "../../../services/filters/filter-changes.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const frr = await cliModel("frr");
const options = (usual) => ({ seed: testSeed(), numRuns: runCount(usual, usual * 30) });

/** Every prefix with at most six bits, and two longer ones below each of the last. */
const prefixOf = (bits) => `${Number.parseInt(bits.padEnd(8, "0").slice(0, 8), 2)}.0.0.0/${bits.length}`;
const bitStrings = (length) =>
  Array.from({ length: 2 ** length }, (_each, at) => (at + 2 ** length).toString(2).slice(1));
const ROUTES = [0, 1, 2, 3, 4, 5, 6]
  .flatMap(bitStrings)
  .concat(bitStrings(6).flatMap((bits) => [`${bits}0`, bits.padEnd(32, "0")]));

function matches(rule: string, bits: string): boolean {
  if (rule === "any IPv4 route") return true;
  const [, octet, length, ge, le] = /^(\d+)\.0\.0\.0\/(\d+)(?: ge (\d+))?(?: le (\d+))?$/u.exec(rule);
  const network = Number(octet).toString(2).padStart(8, "0").padEnd(32, "0").slice(0, Number(length));
  return (
    bits.startsWith(network) && bits.length >= Number(ge ?? length) && bits.length <= Number(le ?? (ge ? 32 : length))
  );
}

function inText(text: string, bits: string): boolean {
  const [included, excluded] = text.split(" other than ");
  return matches(included, bits) && !(excluded?.split(", ") ?? []).some((rule) => matches(rule, bits));
}

const rule = fc
  .tuple(fc.boolean(), fc.stringMatching(/^[01]{0,4}$/u), fc.constantFrom("", " le 5", " le 32", " ge 5", " ge 5 le 6"))
  .map(([permits, bits, bounds]) => `${permits ? "permit" : "deny"} ${prefixOf(bits)}${bounds}`);
const list = fc.uniqueArray(rule, { minLength: 1, maxLength: 5 });

test("the findings of a prefix list are exactly the routes that get another verdict", async () => {
  const permits = (rules, bits) =>
    rules.find((each) => matches(each.replace(/^\S+ /u, ""), bits))?.startsWith("permit") === true;
  const read = (rules) => frr.read(rules.map((each, at) => `ip prefix-list L seq ${at + 1} ${each}`).join("\n"));
  await fc.assert(
    fc.property(list, list, (old, next) => {
      const [change = { permits: [], denies: [] }] = filterChanges(frr.profile, read(old), read(next)).filters;
      for (const [items, from, to] of [
        [change.permits, old, next],
        [change.denies, next, old],
      ]) {
        if (items.some(({ text }) => text.endsWith(" more"))) continue;
        const described = ROUTES.filter((bits) => items.some(({ text }) => inText(text, bits)));
        expect(described).toEqual(ROUTES.filter((bits) => !permits(from, bits) && permits(to, bits)));
      }
    }),
    options(100),
  );
});

test("an expression matches the same AS paths as JavaScript's, with its delimiters spelt out", async () => {
  const atom = fc.constantFrom("1", "2", "12", "_", ".", "[0-9]", "[^1]", "(1|2_)", "(_1+)", "^", "$");
  const piece = fc.tuple(atom, fc.constantFrom("", "", "*", "+", "?", "{2}", "{1,2}"));
  const source = fc
    .array(piece, { minLength: 1, maxLength: 5 })
    .map((pieces) => pieces.map(([text, repeat]) => (/^[$^]$/u.test(text) ? text : text + repeat)).join(""));
  const path = fc.array(fc.constantFrom("1", "2", "12", "21", "112"), { maxLength: 4 }).map((each) => each.join(" "));
  await fc.assert(
    fc.property(source, path, (text, value) => {
      const expected = new RegExp(text.replaceAll("_", "(?:^|$| )"), "u").test(value);
      expect(isFoundIn(readExpression(text), value)).toBe(expected);
    }),
    options(500),
  );
});

test.each(["(1", "1)", String.raw`(1)\1`, "[[:digit:]]", "*1", "1**", "(((1?){60}){60}){60}"])(
  "%s is not modelled",
  (text) => {
    expect(readExpression(text)).toBeUndefined();
  },
);
