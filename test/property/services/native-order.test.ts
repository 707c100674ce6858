/** A Native resource that lists new and existing terms of a policy that it does not own. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { ciSet } from "../../support/resources/ci-sets.ts";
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
  const law = fc.asyncProperty(listings, sorts, async (listed, sort) => {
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
  const law = fc.asyncProperty(fc.boolean(), listings, sorts, async (isOwned, listed, sort) => {
    const lab = (isOwned ? adopted : start).fork();
    const documents = [withPaths("own", listed, (at) => CONTENTS[sort[at]])];
    await lab.put(documents);

    const agrees = isSorted(listed.filter((name) => EXISTING.includes(name)));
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

// One string for each service. A capital is a term to which it only adds.
test.for([
  [["aExbc"], "axbcde"],
  [["CxdA"], "abcxde"],
  [["EaxB"], "axbcde"],
  [["Eabx"], "abxcde"],
  [["yx", "xb"], "ayxbcde"],
  [["yx", "AxB"], "ayxbcde"],
  [["axy", "Cx", "yb"], "axybcde"],
  [["Cx", "Ax"], "abcxde"],
  [["aCx", "ax"], "abcxde"],
  [["axb", "aEx"], "axbcde"],
])("the listings %j give %s", async ([listings, order]) => {
  const subtreeOf = (letter) => ({
    path: `${path}/term[name='${letter.toLowerCase()}']`,
    value: /[A-Z]/u.test(letter) ? CONTENTS.added : CONTENTS.changed,
  });
  for (const services of [listings, [...listings].reverse()]) {
    const lab = start.fork();
    await lab.put(services.map((each, at) => resource("Native", `s${at}`, { subtrees: [...each].map(subtreeOf) })));
    expect(termsOf(lab, order).join("")).toBe(order);
  }
});
