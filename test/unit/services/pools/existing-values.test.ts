/** A pool without `inUse` skips the values that a service's targets have. */
import { expect, test } from "vitest";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { at, network } from "../../../support/ownership-network.ts";
import { ResourceLab } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const ID = '${allocate("p")}';
const RANGE = { range: { from: 30, to: 99 } };
const vlan = (id: number | string) => ({ [`/net:vlans/vlan[id='${id}']/name`]: "v" });
const port = (name: string, description = "p") => ({ [`${at.interface(name)}/description`]: description });
const server = (address: string) => ({ [`/net:vrf[name='a']/server[name='${address}']`]: undefined });

function documents(pool: object, values: object): object[] {
  const rules = Object.entries(values).map(([path, value]) => ({ path, value }));
  return [
    { kind: "pool", name: "p", ...pool },
    { kind: "definition", name: "customer", version: "1", rules },
    { kind: "service", name: "acme", definition: "customer", targets: ["r1"] },
  ];
}

async function labWith(existing: Record<string, unknown>): Promise<ResourceLab> {
  const lab = new ResourceLab(network);
  await lab.configure(existing);
  return lab;
}

async function allocated(lab: ResourceLab, all: object[]): Promise<unknown> {
  return (await lab.put(all))[0]?.details?.allocations?.map(({ value }) => value).join();
}

const FIFTY_VLANS = Object.assign({}, ...Array.from({ length: 50 }, (_, index) => vlan(30 + index)));
const LINKS = { prefix: "10.0.0.0/24", length: 31 };

test.each<[string, object, Record<string, unknown>, object, string]>([
  ["a key", RANGE, FIFTY_VLANS, vlan(ID), "80"],
  ["a part of a key", RANGE, { ...port("lag30"), ...port("lag31"), ...port("e32") }, port(`lag${ID}`), "32"],
  ["the leaf of another entry", RANGE, port("e0", "vni 30"), port("e1", `vni ${ID}`), "31"],
  [
    "an address anywhere",
    LINKS,
    { ...server("10.0.0.1"), ...port("e0", "10.0.0.2/30") },
    port("e1", ID),
    "10.0.0.4/31",
  ],
])("a new value is not one that the target has as %s", async (_, pool, existing, values, expected) => {
  expect(await allocated(await labWith(existing), documents(pool, values))).toBe(expected);
});

test.each<[string, object, Record<string, unknown>, object, string]>([
  ["it is the number of the service's port", RANGE, port("e30"), { ...port("e30"), ...vlan(ID) }, "30"],
  ["only an aggregate covers it", LINKS, server("10.0.0.0/8"), server(ID), "10.0.0.0/31"],
  ["the service asks for it", RANGE, vlan(30), vlan('${allocate("p", "", 30)}'), "30"],
  ["the pool allows existing values", { ...RANGE, allowExisting: true }, port("e30"), port(`e${ID}`), "30"],
])("a value is not skipped if %s", async (_, pool, existing, values, expected) => {
  expect(await allocated(await labWith(existing), documents(pool, values))).toBe(expected);
});

test("a service keeps its value at the next put", async () => {
  const lab = await labWith(vlan(30));
  await lab.put(documents(RANGE, vlan(ID)));
  expect(await allocated(lab, documents(RANGE, { ...vlan(ID), ...port("e0") }))).toBe("31");
});

test("a pool whose values all exist names an object", async () => {
  const lab = await labWith(FIFTY_VLANS);
  expect(await lab.refusals(documents({ range: { from: 30, to: 39 } }, vlan(ID)))).toMatchObject([
    { code: "pool-exhausted", message: expect.stringContaining("on r1 at /net:vlans/vlan[id='30']") },
  ]);
});

test("a resource does not adopt an object through a new value", async () => {
  const lab = new ResourceLab(valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" })));
  await lab.put([{ kind: "VRF", name: "old", targets: ["r1"], spec: { name: "vrf30" } }]);
  const resource = { kind: "VRF", name: "new", targets: ["r1"], spec: { name: `vrf${ID}` } };
  expect(await allocated(lab, [{ kind: "pool", name: "p", ...RANGE }, resource])).toBe("31");
});
