/** A Native resource that lists new and existing terms of a policy that it does not own. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";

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

test("the terms get the listed order, no other term moves, and the removal leaves no empty term", async () => {
  const listings = fc.shuffledSubarray([..."abcdxy"], { minLength: 1 });
  const sorts = fc.array(fc.constantFrom(...Object.keys(CONTENTS)), { minLength: 6, maxLength: 6 });
  const law = fc.asyncProperty(listings, sorts, async (listed, sort) => {
    const lab = start.fork();
    const term = listed.map((name, at) => ({ name, ...CONTENTS[sort[at]] }));
    const documents = [resource("Native", "own", { subtrees: [{ path, value: { term } }] })];
    const present = listed.filter((name) => EXISTING.includes(name));
    const [added, changed] = ["added", "changed"].map((each) =>
      present.filter((name) => sort[listed.indexOf(name)] === each),
    );

    await lab.put(documents);
    expect(lab.warnings.some((each) => each.includes("is not moved"))).toBe(!isSorted(added));
    if (isSorted(added)) expect(termsOf(lab, listed)).toEqual(listed);
    const staying = EXISTING.filter((name) => isSorted(present) || added.includes(name) || !listed.includes(name));
    expect(termsOf(lab, staying)).toEqual(staying);

    const text = lab.text();
    await lab.put(documents);
    expect([lab.text(), lab.status("own")]).toEqual([text, "consistent"]);

    lab.remove("own");
    const left = EXISTING.filter((name) => !changed.includes(name));
    expect(
      lab
        .text()
        .match(/term .*/gu)
        .sort(),
    ).toEqual(left.map((name) => `term ${name} then metric metric 1`));
  });
  await fc.assert(law, { numRuns: 300 });
});
