import { afterEach, beforeEach, expect, test } from "vitest";
import { outdatedReasons, presentInputs } from "../../../services/inputs/outdated.ts";
import { ServiceLab } from "../../support/service-lab.ts";

let lab: ServiceLab;

beforeEach(async () => {
  lab = await ServiceLab.open();
  await lab.add("r1", { labels: { role: "leaf", site: "ams" }, variables: { a: "x", b: "y" } });
});

afterEach(() => lab.store.close());

const definition = (value: string, version = "1"): string =>
  JSON.stringify({ kind: "definition", name: "host", version, rules: [{ path: "/lab:system/hostname", value }] });
const instance = (more: object = {}): string =>
  JSON.stringify({ kind: "service", name: "s", definition: "host", targets: ["role=leaf"], ...more });
const both = (value: string, more: object = {}): string => `${definition(value)}\n---\n${instance(more)}`;

async function reasons(): Promise<string[]> {
  const present = presentInputs(await lab.store.devices(), await lab.store.definitions());
  return outdatedReasons((await lab.store.service("s"))!, present).map((each) => `${each.remedy}: ${each.message}`);
}

test("case 232: devices that start or stop matching the selector", async () => {
  await lab.record(both("h"));
  expect(await reasons()).toEqual([]);
  expect((await lab.compile(both("h"))).empty).toBe(true);
  await lab.add("r2", { labels: { role: "leaf" } });
  await lab.set("r1", { labels: { role: "spine" } });
  expect(await reasons()).toEqual([
    "refresh: targeted but not covered: r2",
    "refresh: covered but no longer targeted: r1",
  ]);
});

test.each([
  ["${vars.a}", { variables: { a: "z", b: "y" } }, "variable a changed on r1"],
  ["${vars.a}", { variables: { a: "x", c: "y" } }, undefined],
  ["${vars[labels.site == 'ams' ? 'a' : 'b']}", { variables: { a: "x", b: "z" } }, undefined],
  ["${has(vars.c) ? 'p' : 'q'}", { variables: { c: 1 } }, "variable c changed on r1"],
  ["n${size(vars)}", { variables: { a: "x", b: "y", c: 1 } }, "variable c changed on r1"],
  ["${labels.site}", { labels: { role: "leaf" } }, "label site changed on r1"],
  ["${labels.site}", { labels: { role: "leaf", site: "ams", rack: "1" } }, undefined],
  ["${device}", { name: "r9", formerNames: ["r1"] }, "the device name changed on r9"],
  ["${'device'}", { name: "r9", formerNames: ["r1"] }, undefined],
])("only what is read outdates: %s after %j", async (value, change, message) => {
  await lab.record(both(value, { targets: ["r1"] }));
  await lab.set("r1", change);
  expect(await reasons()).toEqual(message === undefined ? [] : [`refresh: ${message}`]);
});

test("a variable that changes while a plan is open outdates the service as soon as it is applied", async () => {
  const open = await lab.compile(both("${vars.a}"));
  await lab.set("r1", { variables: { a: "z" } });
  await lab.commit(open);
  expect(await reasons()).toEqual(["refresh: variable a changed on r1"]);
});

test.each([
  [{}, "1", "refresh: definition host changed under version 1"],
  [{ version: "1" }, "1", "refresh: definition host changed under version 1"],
  [{}, "2", "refresh: definition host is at version 2; the service uses 1"],
  [{ version: "1" }, "2", "upgrade: definition host is at version 2; the service uses 1, which is pinned"],
])("case 233: an instance with %j after new content as version %s", async (more, version, reason) => {
  await lab.record(both("h", more));
  await lab.record(definition("other", version));
  expect(await reasons()).toEqual([reason]);
});

test("a nested definition, and the labels that its targets read", async () => {
  const definitions = [{ definition: "host", targets: ["site=a*"] }];
  const outer = JSON.stringify({ kind: "definition", name: "outer", version: "1", definitions });
  await lab.record(`${outer}\n---\n${both("h", { definition: "outer" })}`);
  await lab.set("r1", { name: "r9", formerNames: ["r1"], labels: { role: "leaf", site: "ams", rack: "1" } });
  expect(await reasons()).toEqual([]);
  await lab.set("r1", { labels: { role: "leaf", site: "fra" } });
  await lab.record(definition("other", "2"));
  expect(await reasons()).toEqual([
    "refresh: nested definition host is at version 2; the service uses 1",
    "refresh: label site changed on r9",
  ]);
});
