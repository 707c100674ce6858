/** The life of the example customer service through the command line: pools, nesting, upgrade and rollback. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { PoolDetail } from "../../contract/api/pools/views.ts";
import type { PlanHeader } from "../../plan/documents/plan-document.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

type Plan = PlanDetail & { readonly header: PlanHeader };

const example = (name: string): string => join(import.meta.dirname, "../../examples/customer", `${name}.yaml`);

let site: Site;
let devices: readonly Simulator[];
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
  devices = await site.imported(["r1", "r2", "r3"]);
});
afterAll(() => site.stop());

async function tenure(...argv: readonly string[]): Promise<string> {
  const { code, out, err } = await runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "operator1" });
  expect(code, err).toBe(0);
  return out;
}

async function json<T = Plan>(...argv: readonly string[]): Promise<T> {
  return JSON.parse(await tenure(...argv, "--json")) as T;
}

async function apply(plan: Plan): Promise<number> {
  const { state, revision } = await site.apply(plan);
  expect(state).toBe("applied");
  return revision!;
}

async function file(name: string, text: string): Promise<string> {
  const path = join(site.folder, `${name}.yaml`);
  await writeFile(path, text);
  return path;
}

/** The first target is the gateway. */
async function addCustomer(name: string, ...targets: readonly string[]): Promise<Plan> {
  const instance = {
    kind: "service",
    name,
    definition: "customer",
    targets,
    parameters: { name, gateway: targets[0] },
  };
  return json("service", "put", await file(name, JSON.stringify(instance)));
}

const planned = ({ header }: Plan): readonly string[] =>
  (header.instances ?? []).flatMap(({ allocations = [] }) =>
    allocations.map(({ effect, value }) => `${effect} ${value}`),
  );

/** Each device's VLANs and links, and each customer's values. */
async function network(): Promise<Record<string, string>> {
  const state: Record<string, string> = {};
  for (const device of devices) {
    const found = device.configXml("running").matchAll(/<(id|ip|mtu)>([^<]+)</gu);
    const values = [...found].map(([, leaf, value]) => `${leaf}=${value}`);
    state[device.name] = values.sort().join(" ");
  }
  for (const pool of ["customer-vlans", "customer-links"]) {
    const { allocations } = await json<PoolDetail>("pool", "show", pool);
    for (const { service, value } of allocations) state[service] = `${state[service] ?? ""} ${value}`.trim();
  }
  return state;
}

test("customers are added, rejected, removed, upgraded and rolled back", { timeout: 600_000 }, async () => {
  await apply(
    await json("service", "put", ...["pools", "tagged-vlan", "routed-link", "customer", "acme"].map(example)),
  );
  const one = { r1: "id=100 ip=10.64.0.0 mtu=1500", r2: "id=100", r3: "", acme: "100 10.64.0.0/31" };
  expect(await network()).toEqual(one);

  const rejected = await addCustomer("hooli", "r1");
  expect(planned(rejected)).toEqual(["taken 10.64.0.2/31", "taken 101"]);
  await tenure("plan", "reject", rejected.plan, "--comment", "no contract");
  expect(await network()).toEqual(one);

  // The two plans share no device, only the values.
  const [globex, initech] = [await addCustomer("globex", "r2"), await addCustomer("initech", "r3")];
  expect([planned(globex), planned(initech)]).toEqual([planned(rejected), planned(rejected)]);
  await apply(globex);
  expect((await site.plan(initech.plan)).staleBecause?.join()).toContain("globex");
  const approval = ["plan", "approve", initech.plan, "--digest", initech.digest];
  expect(await runInProcess(approval, { TENURE_HOME: site.folder })).toMatchObject({ code: 4 });
  const two = { ...one, r2: "id=100 id=101 ip=10.64.0.2 mtu=1500", globex: "101 10.64.0.2/31" };
  expect(await network()).toEqual(two);

  const refreshed = await json("plan", "refresh", initech.plan);
  expect(planned(refreshed)).toEqual(["taken 10.64.0.4/31", "taken 102"]);
  const withThree = await apply(refreshed);
  const three = { ...two, r3: "id=102 ip=10.64.0.4 mtu=1500", initech: "102 10.64.0.4/31" };
  expect(await network()).toEqual(three);

  const removal = await json("service", "remove", "globex");
  expect(planned(removal)).toEqual(["freed 10.64.0.2/31", "freed 101"]);
  await apply(removal);
  const removed = { ...three, r2: one.r2, globex: undefined };
  expect(await network()).toEqual(removed);

  const text = await readFile(example("customer"), "utf8");
  const second = await file("customer", text.replace('version: "1"', 'version: "2"').replace("mtu: 1500", "mtu: 9000"));
  const definition = await json("service", "put", second);
  const review = /~ definition customer 1 -> 2\n.*- .*mtu: 1500.*\+ .*mtu: 9000.*services acme, initech behind/su;
  expect(await tenure("plan", "show", definition.plan)).toMatch(review);
  expect(await tenure("service", "put", second, "--preview")).toMatch(review);
  await apply(definition);
  expect(await network()).toEqual(removed);
  expect(await tenure("definition", "list")).toMatch(/^customer +1 +older +definition +2 /mu);
  expect(JSON.parse(await tenure("definition", "show", "customer", "--version", "1"))).toMatchObject({ version: "1" });

  const upgrade = await json("service", "upgrade", "customer", "--to", "2");
  expect(planned(upgrade)).toEqual([]);
  await apply(upgrade);
  expect(await network()).toEqual({
    ...removed,
    r1: "id=100 ip=10.64.0.0 mtu=9000",
    r3: "id=102 ip=10.64.0.4 mtu=9000",
  });

  const rollback = await json("rollback", "--to", String(withThree));
  expect(planned(rollback)).toEqual(planned(globex));
  expect(rollback.header.definitions).toMatchObject([{ name: "customer", version: "1", replaces: "2" }]);
  await apply(rollback);
  expect(await network()).toEqual(three);
});
