/** Whichever writes become baselines, every read of data nodes equals that of a plain list of versions. */
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { type ItemForm, schemaPathOf } from "../../../graph/apply/forms.ts";
import { valueOf } from "../../../graph/baseline/column.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import type { Value } from "../../../model/value.ts";
import type { DeviceWrites, ItemPut } from "../../../services/desired-state.ts";
import { baselinesFrom } from "../../support/baselines.ts";
import {
  MODULE_SET,
  body,
  commit,
  deviceRecord,
  importBody,
  link,
  mtu,
  mtuPath,
  testFolder,
  writesOf,
} from "../../support/graph-bodies.ts";
import { testSeed } from "../../support/seed.ts";

const DEVICES = ["d1", "d2"];
const PATHS = ["eth0", "eth1", 'é"]'].flatMap((name) => [`${mtuPath(name)}-max`, mtuPath(name)]).sort();
const COLUMN = schemaPathOf(mtuPath("eth0"));
const DAY = 86_400_000;

const write = fc.record({
  path: fc.constantFrom(...PATHS),
  text: fc.constantFrom("1500", "9000", "é".repeat(3000), undefined),
  retained: fc.boolean(),
});
const step = fc.record({
  device: fc.constantFrom(...DEVICES),
  writes: fc.uniqueArray(write, { selector: ({ path }) => path, maxLength: 5 }),
});
const STEPS = await fc.sample(step, { seed: testSeed("TENURE_BASELINE_SEED"), numRuns: 20 });

interface Version {
  readonly device: string;
  readonly path: string;
  readonly from: number;
  readonly form: ItemForm | undefined;
}

/** Newest first. */
class Model {
  readonly versions: Version[] = [];

  at(device: string, path: string, revision: number): ItemForm | undefined {
    return this.versions.find((each) => each.device === device && each.path === path && each.from <= revision)?.form;
  }

  write({ device, writes }: (typeof STEPS)[number], from: number): DeviceWrites {
    const put: ItemPut[] = [];
    for (const { path, text, retained } of writes) {
      const before = this.at(device, path, from);
      if (text === undefined) {
        if (before !== undefined) this.versions.unshift({ device, path, from, form: undefined });
        continue;
      }
      const next: ItemPut = { item: { ...mtu("", text).item, path }, setBy: { kind: "import" }, retained };
      const since = before !== undefined && textOf(valueOf(before.item)) === text ? before.since : from;
      this.versions.unshift({ device, path, from, form: { ...next, since } });
      put.push(next);
    }
    return writesOf(device, { put, remove: writes.filter(({ text }) => text === undefined).map(({ path }) => path) });
  }
}

const textOf = (value: Value | undefined): string | undefined => (value?.kind === "plain" ? value.text : undefined);
const isJumbo = (value: Value | undefined): boolean => textOf(value) === "9000";

async function expectRevision(store: GraphStore, model: Model, revision: number): Promise<void> {
  const at = { revision };
  const column = await store.itemsAt({ devices: DEVICES, schemaPaths: [COLUMN] }, at);
  const jumbo = await store.itemsAt(
    { devices: DEVICES, schemaPaths: [COLUMN, `${COLUMN}-max`], acceptValue: isJumbo },
    at,
  );
  for (const device of DEVICES) {
    const desired = await store.desiredDevice(device, at);
    const items = [...(desired?.items.values() ?? [])];
    expect(items).toEqual(PATHS.flatMap((path) => model.at(device, path, revision) ?? []));
    expect(column.get(device) ?? []).toEqual(items.filter(({ item }) => item.path.endsWith("/mtu")));
    expect(jumbo.get(device) ?? []).toEqual(items.filter(({ item }) => isJumbo(valueOf(item))));
    const path = PATHS[revision % PATHS.length] ?? "";
    expect((await store.blame(device, path, at)).item).toEqual(model.at(device, path, revision));
  }
}

async function expectHistories(store: GraphStore, { versions }: Model): Promise<void> {
  for (const device of DEVICES)
    for (const path of PATHS) {
      const own = versions.filter((each) => each.device === device && each.path === path);
      expect(await store.history(device, path)).toEqual(
        own.map(({ from, form }, index) => ({
          kind: form ? "present" : "deleted",
          from,
          until: own[index - 1]?.from,
          ...form,
        })),
      );
    }
}

test.each([1, 3, Infinity])("baselines from %d nodes on", async (nodes) => {
  baselinesFrom(nodes);
  let now = Date.now();
  const events: string[] = [];
  const store = await openStore({
    dataFolder: testFolder(),
    segmentBytes: 1,
    clock: () => new Date(now),
    report: ({ kind }) => events.push(kind),
  });
  onTestFinished(() => store.close());
  for (const id of DEVICES) await store.putDevice({ device: deviceRecord(id), actor: "t", key: id });
  const definition = { name: "mtu", version: "1", document: MODULE_SET };
  const first = body({
    services: [{ kind: "put", name: "s", definition, parameters: "{}", targets: DEVICES }],
    devices: DEVICES.map((id) => writesOf(id, { moduleSet: MODULE_SET, putLinks: [link("s", id, "eth0", "1500")] })),
  });
  await store.commitRevision(commit(first, "first"));
  events.length = 0;

  const model = new Model();
  const last = STEPS.length + 1;
  const cut = { revision: 12, before: new Date(now + DAY) };
  for (const [index, each] of STEPS.entries()) {
    const revision = index + 2;
    if (revision === cut.revision + 1) now += 2 * DAY;
    await store.commitRevision(commit(body({ devices: [model.write(each, revision)] }), `r${String(revision)}`));
    await expectRevision(store, model, revision);
    const written = PATHS.flatMap((path) => model.versions.filter((one) => one.from === revision && one.path === path));
    expect(await store.changesOf(revision)).toEqual(
      written.map(({ device, path, form }) => ({ device, path, item: form?.item })),
    );
  }
  // A rebuild would hide a write set that fails.
  expect(events).not.toContain("rebuilt");
  expect(await store.check()).toEqual([]);
  await expectHistories(store, model);

  await store.rebuild();
  await expectHistories(store, model);
  for (let revision = 1; revision <= last; revision += 1) await expectRevision(store, model, revision);

  const { prunedAt } = await store.prune({ before: cut.before, actor: "t", key: "prune" });
  expect(prunedAt?.revision).toBe(cut.revision);
  for (let revision = cut.revision; revision <= last; revision += 1) await expectRevision(store, model, revision);
  expect((await store.verify()).findings).toEqual([]);
});

test("imports that are stored as columns keep their nodes through a rebuild and a prune", async () => {
  const store = await openStore({ dataFolder: testFolder() });
  onTestFinished(() => store.close());
  await store.putDevice({ device: deviceRecord("d1"), actor: "t", key: "d1" });
  const names = Array.from({ length: 1500 }, (_, port) => `eth${1000 + port}`);
  for (const [key, some] of Object.entries({ first: names.slice(0, 1000), second: names.slice(500) }))
    await store.commitRevision(commit(importBody("d1", Object.fromEntries(some.map((name) => [name, "9"]))), key));
  const expected = names.map((name, at) => ({ ...mtu(name, "9"), since: at < 1000 ? 1 : 2 }));
  const prune = () => store.prune({ before: new Date(Date.now() + DAY), actor: "t", key: "prune" });
  for (const step of [() => undefined, () => store.rebuild(), prune]) {
    await step();
    expect([...((await store.desiredDevice("d1"))?.items.values() ?? [])]).toEqual(expected);
  }
  expect((await store.verify()).findings).toEqual([]);
});
