/** A Native resource that lists new and existing terms of a policy that it does not own. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { allowedOrders, isFixed } from "../../support/resources/allowed-orders.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";
import { runCount } from "../../support/seed.ts";

const path = "/configuration/policy-options/policy-statement[name='p']";
const EXISTING = [..."abcde"];
const CONTENTS = { named: {}, added: { from: { protocol: ["bgp"] } }, changed: { then: { metric: { metric: 2 } } } };
const start = new ResourceLab(await compileSet(ciSet("junos")));
await start.configure(
  Object.fromEntries(EXISTING.map((name) => [`${path}/term[name='${name}']/then/metric/metric`, 1])),
);

const termsOf = (lab, among) =>
  lab
    .text()
    .match(/(?<=term )\w/gu)
    .filter((name) => among.includes(name));
const isSorted = (names) => names.join() === [...names].sort().join();

async function expectOverrideToStand(lab, documents, [first, second]) {
  const running = lab.fork();
  const rules = [{ path: `${path}/term[name='${second}']`, insert: { before: first } }];
  await running.put([
    { kind: "definition", name: "swap", version: "1", rules },
    { kind: "service", name: "swap", definition: "swap", targets: ["r1"] },
  ]);
  expect(running.status("own")).toBe("inconsistent");
  lab.acceptDrift(running);
  await lab.put(documents);
  expect(lab.text()).toBe(running.text());
}

test("the terms get the listed order, no other term moves, and the removal leaves no empty term", async () => {
  const listings = fc.shuffledSubarray([..."abcdxy"], { minLength: 1 });
  const sorts = fc.array(fc.constantFrom(...Object.keys(CONTENTS)), { minLength: 6, maxLength: 6 });
  const law = fc.property(listings, sorts, async (listed, sort) => {
    const lab = start.fork();
    const term = listed.map((name, at) => ({ name, ...CONTENTS[sort[at]] }));
    const documents = [resource("Native", "own", { subtrees: [{ path, value: { term } }] })];
    const present = listed.filter((name) => EXISTING.includes(name));
    const changed = present.filter((name) => sort[listed.indexOf(name)] === "changed");

    await lab.put(documents);
    expect(termsOf(lab, listed)).toEqual(listed);
    const staying = EXISTING.filter((name) => isSorted(present.slice(0, present.indexOf(name) + 1)));
    expect(termsOf(lab, staying)).toEqual(staying);

    const text = lab.text();
    await lab.put(documents);
    expect([lab.text(), lab.status("own")]).toEqual([text, "consistent"]);

    if (listed.length > 1) await expectOverrideToStand(lab, documents, listed.slice(-2));

    lab.remove("own");
    const left = EXISTING.filter((name) => !changed.includes(name));
    expect(
      lab
        .text()
        .match(/term .*/gu)
        .sort(),
    ).toEqual(left.map((name) => `term ${name} then metric metric 1`));
  });
  await fc.assert(law, { numRuns: runCount(50, 150) });
});

test("with a path for each term, an addition moves nothing, and new terms go where they are listed", async () => {
  const withPaths = (name, names, valueOf) =>
    resource("Native", name, {
      subtrees: names.map((each, at) => ({ path: `${path}/term[name='${each}']`, value: valueOf(at) })),
    });
  const adopted = start.fork();
  await adopted.put([withPaths("base", EXISTING, () => ({ then: { metric: { metric: 1 } } }))]);
  const listings = fc.shuffledSubarray([..."abcdxyz"], { minLength: 1 });
  const sorts = fc.array(fc.constantFrom("added", "added", "named", "changed"), { minLength: 7, maxLength: 7 });
  const law = fc.property(fc.boolean(), listings, sorts, async (isOwned, listed, sort) => {
    const lab = (isOwned ? adopted : start).fork();
    const documents = [withPaths("own", listed, (at) => CONTENTS[sort[at]])];
    const agrees = isSorted(listed.filter((name) => EXISTING.includes(name)));
    const refusals = agrees ? [] : await lab.refusals(documents);
    for (const { code } of refusals) expect(code).toBe("list-order");
    if (refusals.length > 0) return;
    await lab.put(documents);

    const staying = EXISTING.filter((name) => agrees || (sort[listed.indexOf(name)] ?? "added") === "added");
    const ordered = listed.filter((name) => agrees || !staying.includes(name));
    expect([termsOf(lab, staying), termsOf(lab, ordered)]).toEqual([staying, ordered]);

    const present = listed.filter((name) => EXISTING.includes(name));
    const without = (isOwned ? adopted : start).fork();
    if (present.length > 0)
      await without.put([withPaths("own", present, (at) => CONTENTS[sort[listed.indexOf(present[at])]])]);
    const order = termsOf(without, EXISTING);
    await without.put(documents);
    expect([termsOf(lab, EXISTING), termsOf(without, EXISTING)], "a new term moves no other").toEqual([order, order]);

    const text = lab.text();
    await lab.put(documents);
    expect([lab.text(), lab.status("own")]).toEqual([text, "consistent"]);
  });
  await fc.assert(law, { numRuns: runCount(100, 300) });
});

/** One string for each service. A capital is a term to which it only adds, and which is therefore fixed. */
function servicesListing(listings) {
  const subtreeOf = (letter) => ({
    path: `${path}/term[name='${letter.toLowerCase()}']`,
    value: isFixed(letter) ? CONTENTS.added : CONTENTS.changed,
  });
  return listings.map((each, at) => resource("Native", `s${at}`, { subtrees: [...each].map(subtreeOf) }));
}

const orderIn = (lab) => [...new Set(lab.text().match(/(?<=term )\w/gu))].join("");

test("a put gives an order that the rule allows, and is refused only if there is none", async () => {
  const listing = fc.shuffledSubarray([..."abcdexy"], { minLength: 2, maxLength: 5 });
  const listings = fc.array(listing, { minLength: 1, maxLength: 2 });
  const outcomes = new Set();
  const law = fc.property(listings, fc.subarray(EXISTING), async (names, fixed) => {
    const written = names.map((each) =>
      each.map((name) => (fixed.includes(name) ? name.toUpperCase() : name)).join(""),
    );
    const allowed = allowedOrders("abcde", written);
    const documents = servicesListing(written);
    const lab = start.fork();
    const refusals = await lab.refusals(documents);
    outcomes.add(refusals[0]?.code ?? "accepted");
    expect(refusals.length > 0, written.join()).toBe(allowed.length === 0);
    if (refusals.length > 0) return;

    await lab.put(documents);
    expect(allowed, written.join()).toContain(orderIn(lab));
    const text = lab.text();
    await lab.put(documents);
    expect([lab.text(), lab.status("s0")]).toEqual([text, "consistent"]);
  });
  await fc.assert(law, { numRuns: runCount(100, 1000) });
  expect([...outcomes]).toEqual(expect.arrayContaining(["accepted", "list-order"]));
});

test.for([
  [["Cx"], "abcxde"],
  [["AxD"], "abcxde"],
  [["aCxye"], "abcxyde"],
  [["xbDay"], "xbcdaye"],
  [["Eabx"], "abcdex"],
  [["yx", "xb"], "ayxbcde"],
  [["yx", "AxB"], "ayxbcde"],
  [["Cx", "Ax"], "abcxde"],
  [["aCx", "ax"], "abcxde"],
])("the listings %j give %s", async ([listings, order]) => {
  for (const services of [listings, [...listings].reverse()]) {
    const lab = start.fork();
    await lab.put(servicesListing(services));
    expect(orderIn(lab)).toBe(order);
  }
});

test.for([
  [["aExbc"], "x", "e", "b"],
  [["CxdA"], "x", "c", "a"],
  [["EaxB"], "x", "e", "b"],
  [["caB"], "a", "c", "b"],
  [["axy", "Cx", "yb"], "x", "c", "b"],
  [["axb", "aEx"], "x", "e", "b"],
])("the listings %j leave %s no position after %s and before %s", async ([listings, ...names]) => {
  const [entry, lower, upper] = names.map((name) => `term[name='${name}']`);
  expect(await start.refusals(servicesListing(listings))).toMatchObject([
    {
      code: "list-order",
      message: expect.stringContaining(`${entry} cannot be both after ${lower} and before ${upper}, because`),
      places: expect.arrayContaining([expect.objectContaining({ kind: "source" })]),
      remedy: expect.stringContaining("in the device's order"),
    },
  ]);
});

test("a stored listing that contradicts its fixed terms changes nothing, even in a repair", async () => {
  const lab = start.fork();
  await lab.put(servicesListing(["BxD"]));
  const running = lab.fork();
  const rules = [{ path: `${path}/term[name='d']`, insert: "first" }];
  await running.put([
    { kind: "definition", name: "move", version: "1", rules },
    { kind: "service", name: "move", definition: "move", targets: ["r1"] },
  ]);
  lab.acceptDrift(running);
  for (const repair of [false, true]) {
    lab.repair = repair;
    await lab.put(servicesListing(["BxD"]));
    expect([orderIn(lab), lab.status("s0")]).toEqual(["dabcxe", "consistent"]);
  }
});

test("a sequence is refused if an earlier mention of a term would undo its order", async () => {
  const mention = (name) => ({ path: `${path}/term[name='${name}']`, value: CONTENTS.added });
  const sequence = { path, value: { term: [..."xy"].map((name) => ({ name, ...CONTENTS.changed })) } };
  const refusalsOf = (...subtrees) => start.refusals([resource("Native", "own", { subtrees })]);
  expect(await refusalsOf(mention("y"), sequence)).toMatchObject([
    { code: "list-order", message: expect.stringContaining("'x'] is listed both before and after term[name='y']") },
  ]);
  expect(await refusalsOf(mention("x"), sequence)).toEqual([]);
  expect(await refusalsOf(sequence, mention("x"))).toEqual([]);
});

test("a long listing follows its first term when another service moves that", async () => {
  const names = [..."fghijklmnopqrstuvwxyz"].join("");
  const lab = start.fork();
  await lab.put(servicesListing([`${names}a`]));
  lab.forgetServices();
  await lab.put(servicesListing([names, "ef"]));
  expect(orderIn(lab)).toBe(`abcde${names}`);
});
