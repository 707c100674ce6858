/** A list of names, such as `a,b`, in place of a selector. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { switchSite } from "../support/cli/switch-site.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());
for (const name of ["sw1", "sw2", "sw3"]) await added(name, "vlan 10\ninterface GigabitEthernet0/1\n description old");

const SERVICE = "kind: VLAN\nname: cameras\ntargets: ['sw1,sw3']\nspec: { id: 120 }";

test.for([
  ["load sw1,sw3 @", "vlan 20"],
  ["set sw1,sw3 interface GigabitEthernet0/1 description new", ""],
  ["delete sw1,sw3 vlan 10", ""],
  ["service put @", SERVICE],
])("%s plans the listed devices", async ([line, text]) => {
  expect((await cli.plan(line, text)).devices).toEqual(["sw1", "sw3"]);
});

test.for([
  "device list LIST",
  "status LIST",
  "drift LIST",
  "search vlan --devices LIST",
  "query LIST --kind VLAN",
  "device set LIST --label rack=a1",
])("%s covers the listed devices, and refuses an unknown one", async (line) => {
  const out = await cli.ok(line.replace("LIST", "sw1,sw3"));
  expect(["sw1", "sw2", "sw3"].filter((name) => out.includes(name))).toEqual(["sw1", "sw3"]);
  const refused = await cli.tenure(line.replace("LIST", "sw1,sw9"));
  expect(refused).toMatchObject({ code: 1, text: expect.stringContaining("there is no device sw9") });
});

test.for([
  [["load", "sw1,sw9", "@"], "there is no device sw9"],
  [["load", "sw1,site=ams", "@"], "or only names, as in r1,r2", 2],
  [["load", "name in (sw1,sw2)", "@"], "to name devices, write r1,r2"],
  [["show", "sw1,sw2"], "name one device"],
  [["changes", "sw1,sw9", "--since", "-400d"], "there is no device sw9"],
])("%j is refused with its cause", async ([words, cause, code = 1]) => {
  expect(await cli.tenure(words, "vlan 20")).toMatchObject({ code, text: expect.stringContaining(cause) });
});

test("a freeze of a list ends by the same names in any order", async () => {
  await cli.apply("freeze sw1,sw3 --until +400d --reason audit");
  expect(await cli.ok("freeze")).toContain("audit");
  await cli.apply("freeze sw3,sw1 --end");
  expect(await cli.ok("freeze")).not.toContain("audit");
});

test("a listed target keeps its resource after a rename", async () => {
  await added("old1", "vlan 10");
  await cli.apply("service put @", "kind: VLAN\nname: lab\ntargets: ['old1,sw2']\nspec: { id: 130 }");
  await cli.ok("device rename old1 new1");
  const folder = join(site.folder, "exported");
  await cli.ok(`service export lab --out ${folder}`);
  const [file] = readdirSync(folder, { recursive: true }).filter((each) => each.endsWith(".yaml"));
  expect(readFileSync(join(folder, file), "utf8")).toContain("new1");
});
