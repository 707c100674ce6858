/** Exclusive lists through the store and the planner. */
import { expect, onTestFinished, test } from "vitest";
import type { UnmanagedReason } from "../../../../model/unmanaged.ts";
import { jsonTree } from "../../../support/json-tree.ts";
import { DEVICE, PlanningLab, type ReadDevice } from "../../../support/planning-lab.ts";

const text = `module accounts {
  namespace "urn:tenure:test:accounts";
  prefix a;
  list user { key name; leaf name { type string; } }
}`;
const withUsers =
  (...names: readonly string[]): ReadDevice =>
  (schema) =>
    jsonTree(schema, { "accounts:user": names.map((name) => ({ name })) });
const yaml = `{kind: definition, name: users, version: 1, rules: [{path: /user, value: [noc], exclusive: true}]}
---
{kind: service, name: users, definition: users, targets: [r1]}`;

async function open(...names: readonly string[]): Promise<PlanningLab> {
  const profile = { userLeafs: ["/accounts:user/accounts:name"] };
  const lab = await PlanningLab.open({ modules: [{ name: "accounts.yang", text }], profile }, withUsers(...names));
  onTestFinished(() => lab.close());
  return lab;
}

async function operations(lab: PlanningLab): Promise<string[]> {
  const { section } = await lab.plan({ kind: "put", yaml });
  return section.operations.map(({ op, path, impact }) => `${op} ${path} ${impact}`);
}

test("deleting the account that Tenure logs in with is management access", async () => {
  expect(await operations(await open("noc", "u"))).toEqual(["delete /accounts:user[name='u'] management-path"]);
});

test("an unchanged service is put again once a drift check has seen a foreign entry", async () => {
  const lab = await open("noc");
  await lab.record(yaml);
  lab.show(withUsers("noc", "rogue"));
  await lab.recordDrift();
  expect(await operations(lab)).toEqual(["delete /accounts:user[name='rogue'] delete"]);
});

test("an entry that cannot be read refuses the plan, unless it is deactivated", async () => {
  const lab = await open("noc");
  const show = (path: string, reason: UnmanagedReason): void => {
    lab.showScope({ unmanaged: [{ path, reason, message: "unreadable" }] });
  };
  for (const path of ["/accounts:user[name='rogue']", "/accounts:user[name='?']", "/accounts:user"]) {
    show(path, "invalid-value");
    await expect(operations(lab), path).rejects.toThrow(/cannot be exclusive/u);
  }
  show("/accounts:user[name='rogue']", "deactivated");
  expect(await operations(lab)).toEqual([]);
  show("/accounts:user[name='noc']/extra", "unknown-node");
  expect(await operations(lab)).toEqual([]);
});

test("a list that the profile excludes cannot be emptied", async () => {
  const lab = await open();
  lab.changeProfile({ unmanagedModules: ["accounts"] });
  const plan = lab.plan({ kind: "put", yaml: yaml.replace("[noc]", "[]") });
  await expect(plan).rejects.toThrow(/cannot be exclusive/u);
});

test("the claim survives a rebuild of the graph", async () => {
  const lab = await open("noc");
  await lab.record(yaml);
  await lab.store.rebuild();
  lab.show(withUsers("noc", "rogue"));
  await lab.import();
  expect((await lab.store.service("users"))?.status).toMatchObject({
    because: [{ device: DEVICE, path: "/accounts:user[name='rogue']", exclusive: true }],
  });
});
