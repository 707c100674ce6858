/** The order in which a site model says things changes neither the bytes of a goal nor the verdict. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { HOST_KEY, type Site, requestOf, smallSite } from "../../support/site-lab.ts";

const HOSTS = ["studio", "attic"];
const PLACES = ["daemons", "agents"];

/** Small sets of names, so that conflicts are as usual as goals. */
const services = fc.array(
  fc.record({
    name: fc.constantFrom("a", "b", "c", "d", "e", "f", "g", "h"),
    bundle: fc.constantFrom("front", "front", "front", "back"),
    hosts: fc.subarray(HOSTS),
    label: fc.constantFrom("a", "b", "c", "d", "e", "f", "g", "h"),
    provides: fc.subarray(["port:1", "port:2"], { maxLength: 1 }),
    env: fc.subarray(["A", "B", "C"]),
  }),
  { maxLength: 4 },
);

const sites = services.map((chosen): Site => {
  const site = smallSite();
  const { bundles, domains } = site.services;
  domains["agents"] = { description: "for users" };
  bundles["back"] = { description: "behind", domain: "agents" };
  for (const { name, bundle, hosts, label, provides, env } of chosen)
    site.services.services.push({
      name,
      domain: PLACES[bundle === "front" ? 0 : 1] ?? "",
      bundle,
      platform: "macos",
      hosts,
      runs_as: "_any",
      command: [`/bin/${name}`],
      env: Object.fromEntries(env.map((variable) => [variable, variable])),
      managed_by: "cfengine",
      launchd: { label: `net.harbour.${label}` },
      provides,
    });
  return site;
});

/** Members of objects always, items of lists but for the arguments of a program. */
function shuffled(value: unknown, draw: () => number, name = ""): unknown {
  const mixed = <Item>(items: readonly Item[]): readonly Item[] =>
    items
      .map((item) => ({ item, at: draw() }))
      .sort((a, b) => a.at - b.at)
      .map(({ item }) => item);
  if (Array.isArray(value)) {
    const items = (value as readonly unknown[]).map((item) => shuffled(item, draw));
    return name === "command" ? items : mixed(items);
  }
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(mixed(Object.entries(value)).map(([key, member]) => [key, shuffled(member, draw, key)]));
}

function verdict(site: Site): string | readonly string[] {
  const compiled = compileSite(requestOf(site));
  return compiled.kind === "ok" ? compiled.value.text : compiled.diagnostics.map(({ code }) => code).sort();
}

it("whatever is said first", async () => {
  const seen = { goals: 0, refusals: 0 };
  await fc.assert(
    fc.property(sites, fc.iterator(fc.nat(), { minLength: Infinity }), (site, numbers) => {
      const mixed = shuffled(site, () => Number(numbers.next().value)) as Site;
      const expected = verdict(site);
      seen[typeof expected === "string" ? "goals" : "refusals"] += 1;
      expect(verdict({ ...mixed, hostKey: HOST_KEY })).toEqual(expected);
    }),
    { numRuns: 100 },
  );
  expect(Math.min(seen.goals, seen.refusals)).toBeGreaterThan(10);
});
