/** Generated configurations of the module `tenure-test-plans`, valid ones, that differ in everything a plan can say. */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import type { Schema } from "../../model/schema.ts";
import { type YangSource, compileYang } from "../../model/yang/compile-yang.ts";
import type { Json } from "../verdicts/verdict-case.ts";
import { maybe, present } from "./random-data.ts";
import { valueOf } from "./results.ts";

export const SITE_MODULES: readonly YangSource[] = ["tenure-test-identities", "tenure-test-plans"].map((name) => ({
  name: `${name}.yang`,
  text: readFileSync(new URL(`./yang/${name}.yang`, import.meta.url), "utf8"),
}));

export const siteSchema: Schema = valueOf(compileYang(SITE_MODULES, { implement: "all", features: "all" }));

export type SiteData = { readonly [name: string]: Json };

/** Names that mean something in a URI, an XPath or a path of gNMI, or look like something else. */
export const AWKWARD_NAMES: readonly string[] = ["a", "b/c", "d=e,f", "[x]", "it's", "2001:db8::1", "é %41", "10"];

const texts = fc.constantFrom("x", "y", "long text", "<&>", "false");
const small = fc.integer({ min: 0, max: 9 });

function some(names: readonly string[]): fc.Arbitrary<readonly string[]> {
  return fc.shuffledSubarray([...names], { maxLength: Math.min(names.length, 5) });
}

/** Entries with some of these names, in any order, and in each what `rest` gives. */
function entries(
  names: readonly string[],
  rest: fc.Arbitrary<{ readonly [name: string]: Json }>,
): fc.Arbitrary<readonly (SiteData & { readonly name: string })[]> {
  return fc
    .tuple(some(names), fc.array(rest, { minLength: names.length, maxLength: names.length }))
    .map(([chosen, all]) => chosen.map((name, index) => ({ ...all[index], name })));
}

const zone = fc
  .record({ role: maybe(fc.constantFrom("time", "log").map((role) => `tenure-test-identities:${role}`)) })
  .map(present);
const rule = fc.record({ action: maybe(fc.constantFrom("accept", "drop")), match: some(["m", "n", "o"]) }).map(present);
const step = fc.record({ note: maybe(texts) }).map(present);
const ip = fc.record({ forwarding: maybe(fc.boolean()), address: some(["::1", "10.0.0.1"]) }).map(present);

function ports(zones: readonly string[]): fc.Arbitrary<readonly SiteData[]> {
  const port = fc
    .record({
      slot: fc.integer({ min: 0, max: 2 }),
      name: fc.constantFrom("a", "b/c"),
      mtu: maybe(fc.constantFrom(1500, 9000)),
      zone: zones.length === 0 ? fc.constant(undefined) : maybe(fc.constantFrom(...zones)),
      ip: maybe(ip),
    })
    .map((entry) => JSON.parse(JSON.stringify(entry)) as SiteData);
  return fc.uniqueArray(port, {
    maxLength: 5,
    selector: (entry) => JSON.stringify([entry["slot"], entry["name"]]),
  });
}

function pace(names: readonly string[]): fc.Arbitrary<SiteData> {
  const queue = fc.record({ depth: maybe(small) }).map(present);
  return fc.oneof(
    fc.record({ seconds: maybe(fc.constantFrom(30, 60)) }).map(present),
    fc.record({ size: small, queue }).map(present),
    fc.record({ peer: entries(names, fc.constant({})), cipher: some(["aes", "des", "rot13"]) }).map(present),
  );
}

/** The content of the datastore, RFC 7951; entries have some of these names. */
export function siteData(names: readonly string[] = AWKWARD_NAMES): fc.Arbitrary<SiteData> {
  return entries(names, zone)
    .chain((zones) =>
      fc.record({
        label: maybe(texts),
        active: maybe(fc.boolean()),
        frozen: maybe(fc.constant([null])),
        total: maybe(fc.constantFrom("1", "18446744073709551615")),
        server: some(names),
        search: some(names),
        zone: fc.constant(zones),
        port: ports(zones.map(({ name }) => name)),
        policy: entries(names, rule).map((rules) => ({ rule: rules })),
        step: entries(names, step),
        pace: pace(names),
      }),
    )
    .map(({ pace: chosen, ...rest }) => ({ "tenure-test-plans:site": present({ ...rest, ...chosen }) }));
}
