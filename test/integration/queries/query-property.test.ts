/** Queries at random revisions equal a plain walk of `show --as json`, with the module's defaults written out by hand. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { openTestApi } from "../../support/api-server.ts";
import { baselinesFrom } from "../../support/baselines.ts";
import { ask, importConfig, netModule } from "../../support/query-lab.ts";
import { runCount, testSeed } from "../../support/seed.ts";

type Json = Record<string, unknown>;
type Row = readonly [path: string, value: unknown, isDefault: boolean];

const some = <T extends Json>(fields: { [K in keyof T]: fc.Arbitrary<T[K]> }) =>
  fc.record(fields, { requiredKeys: [], noNullPrototype: true });
const port = fc
  .tuple(
    fc.constantFrom("e1", "e2", "e10", "e1/1", "a]b"),
    some({ kind: fc.constantFrom("copper", "fibre"), mtu: fc.constantFrom(1500, 1514, 9000) }),
    fc.constantFrom({}, { vlan: 1 }, { vlan: 20 }, { native: 5 }, { allowed: [10, 20] }),
  )
  .map(([name, leafs, mode]) => ({ name, ...leafs, ...mode }));
const change = fc.record({
  device: fc.constantFrom("r1", "r2", "r10"),
  defaultMtu: fc.constantFrom(1500, 1500, 1514),
  ports: fc.uniqueArray(port, { selector: ({ name }) => name, maxLength: 5 }),
  system: some({
    jumbo: fc.boolean(),
    dns: fc.constantFrom(["a"], ["a", "b"]),
    ssh: fc.constantFrom({}, { port: 2022 }),
  }),
});

function portDefaults(entry: Json, system: Json, mtu: number): Json {
  return {
    kind: "copper",
    mtu,
    ...(entry.kind !== "fibre" && { duplex: "full" }),
    ...(system.jumbo === true && { buffer: 9 }),
    ...("native" in entry || "allowed" in entry ? { native: 99 } : { vlan: 1 }),
  };
}

function walk(shown: Json, path: string, mtu: number): Row[] {
  const system = shown["net:system"] ?? {};
  if (path === "/system/dns")
    return (system.dns ?? ["192.0.2.53"]).map((each: string) => [`/net:system/dns[.='${each}']`, each, !system.dns]);
  if (path === "/system/ssh/port")
    return system.ssh === undefined ? [] : [["/net:system/ssh/port", system.ssh.port ?? 22, !system.ssh.port]];
  const [, only, leaf] = /^\/ports\/port(?:\[name=(\w+)\])?(?:\/(\w+))?$/u.exec(path)!;
  return (shown["net:ports"]?.port ?? []).flatMap((entry: Json): Row[] => {
    const [at, all] = [`/net:ports/port[name='${entry.name}']`, { ...portDefaults(entry, system, mtu), ...entry }];
    if (only !== undefined && entry.name !== only) return [];
    if (leaf === undefined) return [[at, all, false]];
    if (leaf === "allowed") return (entry.allowed ?? []).map((id: number) => [`${at}/allowed[.='${id}']`, id, false]);
    return leaf in all ? [[`${at}/${leaf}`, all[leaf], !(leaf in entry)]] : [];
  });
}

const QUERIES: readonly (readonly [string, string?, ((value) => boolean)?])[] = [
  ...["mtu", "name", "duplex", "buffer", "vlan", "native", "allowed"].map((leaf) => [`/ports/port/${leaf}`] as const),
  ["/ports/port"],
  ["/system/dns"],
  ["/system/ssh/port"],
  ["/ports/port/mtu", "value != 1500", (value) => value !== 1500],
  ["/ports/port[name=e1]/mtu", "value > 1514", (value) => value > 1514],
  ["/ports/port/vlan", "value == 1", (value) => value === 1],
  ["/ports/port/allowed", "value == 20", (value) => value === 20],
  ["/system/dns", "value == 'b'", (value) => value === "b"],
  ["/ports/port", "has(value.duplex) && value.mtu < 9000", (value) => "duplex" in value && value.mtu < 9000],
];

test("rows, pages and groups at random revisions equal a walk of show", async () => {
  baselinesFrom(9);
  const api = await openTestApi();
  const seed = testSeed();
  const changes = await fc.sample(change, { seed, numRuns: runCount(20, 200) });
  for (const { device, defaultMtu, ports, system } of changes) {
    const content = { "net:system": system, "net:ports": { port: ports } };
    await importConfig(api.store, device, content, { modules: { net: netModule(defaultMtu) } });
  }
  const devices = ["r1", "r2", "r10"].filter((name) => changes.some(({ device }) => device === name));
  const questions = fc.tuple(fc.integer({ min: 1, max: changes.length }), fc.integer({ min: 2, max: 12 }));
  let compared = 0;
  for (const [index, [revision, limit]] of (
    await fc.sample(questions, { seed, numRuns: runCount(48, 800) })
  ).entries()) {
    const [path, where, keep = () => true] = QUERIES[index % QUERIES.length]!;
    const [expected, missing]: [unknown[][], string[]] = [[], []];
    for (const device of devices) {
      const shown = await api.get<Json>(`/v1/devices/${device}/config?as=json&revision=${revision}`);
      const mtu = changes.slice(0, revision).findLast((each) => each.device === device)?.defaultMtu;
      if (shown.status !== 200) missing.push(device);
      else expected.push(...walk(shown.body, path, mtu!).flatMap((row) => (keep(row[1]) ? [[device, ...row]] : [])));
    }
    const pages = [(await ask(api, { path, where, revision, limit })).body];
    for (let cursor; (cursor = pages.at(-1)!.next) !== undefined;)
      pages.push((await ask(api, { path, where, revision, limit, cursor })).body);
    const rows = pages.flatMap((page) => page.rows).map((row) => [row.device, row.path, row.value, row.default]);
    const sorted = (all: unknown[][]) => all.toSorted((a, b) => (`${a[0]} ${a[1]}` < `${b[0]} ${b[1]}` ? -1 : 1));
    const about = `seed ${seed}: ${path} where ${where} at ${revision}`;
    expect(sorted(rows), about).toEqual(sorted(expected));
    expect(
      pages[0]!.notes.map(({ device, reason }) => [device, reason]),
      about,
    ).toEqual(missing.map((each) => [each, "not-imported"]));
    const { groups = [] } = (await ask(api, { path, where, revision, groupBy: "value" })).body;
    expect(
      groups.reduce((sum, { count }) => sum + count, 0),
      about,
    ).toBe(expected.length);
    compared += rows.length;
  }
  expect(compared).toBeGreaterThan(50);
});
