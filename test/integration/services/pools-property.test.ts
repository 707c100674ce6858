/** Random histories of puts, removals, open plans, rejections and rollbacks on a real store. */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { CompiledProposal } from "../../../contract/activities/plan.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { extentOfVersion, indexOf } from "../../../services/pools/extent.ts";
import { holdingsOf } from "../../../services/pools/holdings.ts";
import { customer, documents, pool, portDefinition } from "../../support/pool-documents.ts";
import { runCount, testSeed } from "../../support/seed.ts";
import { ServiceLab } from "../../support/service-lab.ts";

const DEVICES = ["r1", "r2", "r3"];
const name = fc.constantFrom("a", "b", "c", "d", "e");
const some = (items: string[]): fc.Arbitrary<string[]> => fc.subarray(items, { minLength: 1, maxLength: 2 });
const change = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constant("put" as const),
      name,
      targets: some(DEVICES),
      keys: some(["x", "y", "z"]),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("remove" as const), name }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("rollback" as const),
      back: fc.nat(6),
      devices: fc.option(some(DEVICES)),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("resize" as const), to: fc.integer({ min: 2, max: 8 }) }) },
);
type Change = typeof change extends fc.Arbitrary<infer T> ? T : never;

/** A plan is applied or rejected after `wait` further plans were made. */
const step = fc.record({
  change,
  wait: fc.constantFrom(0, 0, 1, 2, 4),
  reject: fc.constantFrom(false, false, false, false, true),
});

async function planOf(lab: ServiceLab, given: Change): Promise<CompiledProposal> {
  if (given.kind === "put") return lab.compile(documents(customer(given.name, given.targets, { keys: given.keys })));
  if (given.kind === "resize") return lab.compile(documents(pool(1, given.to)));
  const to = Math.max(
    DEVICES.length,
    (await lab.store.currentRevision()) - (given.kind === "rollback" ? given.back : 0),
  );
  const submission: Submission =
    given.kind === "remove"
      ? { kind: "remove", service: given.name }
      : { kind: "rollback", to, devices: given.devices?.map((each) => `d-${each}`) ?? "all" };
  return lab.submit(submission);
}

/** Also checks that each value is in its pool, and that the devices have exactly the held values. */
async function expectHeldOnce(lab: ServiceLab): Promise<ReadonlyMap<string, string>> {
  const services = await lab.store.services();
  const holdings = holdingsOf(services);
  const values = holdings.map(({ value }) => value);
  expect(values).toEqual([...new Set(values)]);
  const version = (await lab.store.definitions()).find((each) => each.name === "pool.ids")?.version;
  for (const value of values) expect(indexOf(extentOfVersion(version!)!, value)).toBeDefined();
  for (const device of DEVICES) {
    const paths = [...(await lab.store.desiredDevice(`d-${device}`))!.items.keys()];
    const wanted = holdingsOf(services.filter(({ targets }) => targets.includes(`d-${device}`)));
    expect(paths.flatMap((path) => /\[name='(\d+)'\]$/u.exec(path)?.[1] ?? []).sort()).toEqual(
      wanted.map(({ value }) => value).sort(),
    );
  }
  return new Map(holdings.map(({ service, key, value }) => [`${service} ${key}`, value]));
}

test("no value is ever held twice, and only a rollback changes the value of a key", async () => {
  const seen = { committed: 0, stale: 0, refused: 0 };
  const history = fc.asyncProperty(fc.array(step, { minLength: 25, maxLength: 30 }), async (steps) => {
    const lab = await ServiceLab.open();
    try {
      for (const device of DEVICES) await lab.add(device);
      await lab.record(documents(pool(1, 6), portDefinition('allocate("ids", k)', { for: "k in params.keys" })));
      const open: { readonly plan: CompiledProposal; readonly due: number; readonly kind: Change["kind"] }[] = [];
      let before = await expectHeldOnce(lab);
      for (const [now, { change: given, wait, reject }] of steps.entries()) {
        try {
          const plan = await planOf(lab, given);
          if (!reject) open.push({ plan, due: now + wait, kind: given.kind });
        } catch (error) {
          expect(error).toMatchObject({ type: FailureType.refused });
          seen.refused += 1;
        }
        expect(await expectHeldOnce(lab)).toEqual(before);
        for (const { plan, kind } of open.filter(({ due }) => due === now)) {
          seen[(await lab.commit(plan)).kind] += 1;
          const after = await expectHeldOnce(lab);
          if (kind !== "rollback") for (const [slot, value] of after) expect(before.get(slot) ?? value).toBe(value);
          before = after;
        }
      }
    } finally {
      await lab.store.close();
    }
  });
  await fc.assert(history, { seed: testSeed(), numRuns: runCount(5, 50) });
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});
