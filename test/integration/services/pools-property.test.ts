/** Random histories of puts, removals, open plans, rejections, rollbacks and devices that miss a plan, on a real store. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { CompiledProposal } from "../../../contract/activities/plan.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { recordMatch } from "../../../server/inventory/devices/record-condition.ts";
import { extentOfVersion, indexOf } from "../../../services/pools/extent.ts";
import { holdingsOf } from "../../../services/pools/holdings.ts";
import { planRecord } from "../../support/graph-bodies.ts";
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
  /** Devices that do not get the plan. */
  missedBy: fc.subarray(DEVICES),
  /** A device that is brought in sync before the step. */
  synced: fc.option(fc.constantFrom(...DEVICES), { freq: 2 }),
});

/** Case 301, which few random histories contain: an open plan's value is taken, and then left on a device. */
const RESERVED_WHILE_OPEN = [
  { change: { kind: "put" as const, name: "a", targets: ["r1"], keys: ["x"] }, wait: 3 },
  { change: { kind: "put" as const, name: "b", targets: ["r2"], keys: ["x"] } },
  { change: { kind: "remove" as const, name: "b" }, missedBy: ["r2"] },
  { change: { kind: "put" as const, name: "c", targets: ["r3"], keys: ["x"] } },
].map((each) => ({ wait: 0, reject: false, missedBy: [], synced: null, ...each }));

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

/** The values on each device, as `SERVICE KEY` by value. A device that is behind keeps what it had. */
class Network {
  readonly #lab: ServiceLab;
  readonly #values = new Map<string, ReadonlyMap<string, string>>();
  readonly #behind = new Set<string>();
  #plans = 0;

  constructor(lab: ServiceLab) {
    this.#lab = lab;
  }

  async sync(device: string): Promise<void> {
    const { store } = this.#lab;
    const held = holdingsOf((await store.services()).filter(({ targets }) => targets.includes(`d-${device}`)));
    this.#values.set(device, new Map(held.map(({ service, key, value }) => [value, `${service} ${key}`])));
    this.#behind.delete(device);
    await recordMatch(store, `d-${device}`, await store.currentRevision());
  }

  /** Applies it as a per-device plan. A device that is behind misses it too. */
  async apply(proposal: CompiledProposal, missedBy: readonly string[]): Promise<"committed" | "stale"> {
    const { store } = this.#lab;
    const plan = `p-${String((this.#plans += 1))}`;
    const { kind } = await this.#lab.commit(proposal, `plan/${plan}/revision`);
    if (kind === "stale") return kind;
    await store.putPlan({ plan: planRecord(plan, { body: proposal.body, policy: "per-device" }), state: "applying" });
    for (const device of missedBy) this.#behind.add(device);
    for (const device of DEVICES) if (!this.#behind.has(device)) await this.sync(device);
    return kind;
  }

  /** Who has this value on a device. */
  holdersOf(value: string): readonly string[] {
    return [...new Set([...this.#values.values()].flatMap((each) => each.get(value) ?? []))];
  }
}

test("no value is ever held twice or taken from a device that is behind, and only a rollback changes the value of a key", async () => {
  const seen = { committed: 0, stale: 0, refused: 0 };
  const history = fc.property(fc.array(step, { minLength: 25, maxLength: 30 }), async (steps) => {
    const lab = await ServiceLab.open();
    try {
      for (const device of DEVICES) await lab.add(device);
      await lab.record(documents(pool(1, 6), portDefinition('allocate("ids", k)', { for: "k in params.keys" })));
      const open: {
        readonly plan: CompiledProposal;
        readonly due: number;
        readonly kind: Change["kind"];
        readonly missedBy: readonly string[];
      }[] = [];
      const network = new Network(lab);
      let before = await expectHeldOnce(lab);
      for (const [now, { change: given, wait, reject, missedBy, synced }] of steps.entries()) {
        if (synced !== null) await network.sync(synced);
        try {
          const plan = await planOf(lab, given);
          if (!reject) open.push({ plan, due: now + wait, kind: given.kind, missedBy });
        } catch (error) {
          expect(error).toMatchObject({ type: FailureType.refused });
          seen.refused += 1;
        }
        expect(await expectHeldOnce(lab)).toEqual(before);
        for (const { plan, kind, missedBy } of open.filter(({ due }) => due === now)) {
          const unheld = ["1", "2", "3", "4", "5", "6", "7", "8"].filter(
            (each) => ![...before.values()].includes(each),
          );
          const left = new Map(unheld.map((value) => [value, network.holdersOf(value)]));
          seen[await network.apply(plan, missedBy)] += 1;
          const after = await expectHeldOnce(lab);
          for (const [slot, value] of after) if (left.get(value)?.length) expect(left.get(value)).toContain(slot);
          if (kind !== "rollback") for (const [slot, value] of after) expect(before.get(slot) ?? value).toBe(value);
          before = after;
        }
      }
    } finally {
      await lab.store.close();
    }
  });
  await fc.assert(history, { seed: testSeed(), numRuns: runCount(5, 50) + 1, examples: [[RESERVED_WHILE_OPEN]] });
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});
