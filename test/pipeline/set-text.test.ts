/** The text of Junos and SR Linux, through the command line. */
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { readModules } from "../../simulator/simulator-config.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const site = await startSite();
afterAll(() => site.stop());
const cli = commandLine(site);
const P = "policy-options policy-statement p";
const START = `set interfaces ge-0/0/1 mtu 9000
set ${P} term a then accept
set ${P} term z then reject
set snmp contact noc
`;

const FAMILIES = { junos: "juniper-junos", srlinux: "nokia-srlinux" };

async function device(name: string, vendor: "junos" | "srlinux", text: string, family = FAMILIES[vendor]) {
  const [folder] = ciSet(vendor).paths;
  const initialConfigXml = await cli.ok(`convert --yang ${folder} --to xml --envelope data @`, text);
  const [simulator] = await site.imported([name], { modules: await readModules([folder]), initialConfigXml, family });
  const running = () => cli.ok(`convert --yang ${folder} --to cli @`, simulator.configXml("running"));
  return { simulator, running };
}

test("a ticket is planned, shown and applied as its lines say, and its undo can be loaded", async () => {
  const { running } = await device("j1", "junos", START);
  const change = `delete snmp contact
set policy-options route-filter-list own 192.0.2.0/24 orlonger
set ${P} term n from route-filter 10.0.0.0/8 upto /24
insert ${P} term n after term a
`;
  const plan = await cli.plan("load j1 @", `[edit]\r\n${change.replace("after term a", "before term z")}`);
  expect(await cli.ok(`plan show ${plan.plan} --as cli`)).toBe(`# j1\n${change}`);
  const review = await cli.ok(`plan show ${plan.plan}`);
  expect(review).toMatch(/\+ +route-filter-list own 192\.0\.2\.0\/24 orlonger\n/u);
  expect(review).toMatch(/\+ +term n from route-filter 10\.0\.0\.0\/8 upto \/24 /u);
  const undo = await cli.ok(`plan show ${plan.plan} --as undo`);

  await site.apply(plan);
  expect((await running()).match(/(?<=term )\w/gu)).toEqual(["a", "n", "z"]);
  expect(await cli.ok("show j1 --as cli")).toBe(await running());
  await cli.apply("load j1 @", undo);
  expect(await running()).toBe(START);
});

test.for(["juniper-junos", "juniper-junos-default"])(
  "%s appends without a position, and inserts and moves with its own attributes",
  async (family) => {
    const { simulator } = await device(family, "junos", START, family);
    const terms = () =>
      simulator
        .configXml("running")
        .match(/(?<=<term>\s*<name>)\w/gu)!
        .join("");
    const shownFor = async (lines: string) => {
      const plan = await cli.plan(`load ${family} @`, lines);
      const shown = await cli.ok(`plan show ${plan.plan} --as netconf`);
      expect((await site.apply(plan)).state).toBe("applied");
      return shown;
    };
    expect(await shownFor(`set ${P} term y then accept\nset system ntp server 192.0.2.1`)).not.toContain("insert");
    const placed = await shownFor(
      `set ${P} term n then accept\ninsert ${P} term n after term a\ninsert ${P} term y before term a`,
    );
    expect(placed.match(/\S*insert=[^>]*/gu)).toEqual(['insert="first"', 'insert="after" name="a"']);
    expect(terms()).toBe("yanz");
  },
);

test("set lines do not reorder the entries that they name, but --replace does", async () => {
  const { running } = await device("j2", "junos", START);
  const terms = `set ${P} term z then reject\nset ${P} term a then accept\n`;
  await cli.apply("load j2 @", `${terms}set ${P} term y\nset ${P} term b\n`);
  expect((await running()).match(/(?<=term )\w/gu)).toEqual(["a", "z", "y", "b"]);
  await cli.apply("load j2 @ --replace /configuration/policy-options", terms);
  expect(await running()).toBe(`set interfaces ge-0/0/1 mtu 9000\n${terms}set snmp contact noc\n`);

  const refused = await cli.tenure("load j2 @", "set snmp contact x\nset snmp contcat y");
  expect(refused.code).toBe(1);
  expect(refused.text).toMatch(/unknown keyword contcat.*did you mean contact/su);
  expect(refused.text).toContain(".cfg:2:10");
  expect((await cli.tenure("load j2 @", "deactivate snmp")).text).toContain("deactivated (line 1)");
  expect(await cli.ok("load j2 @ --preview", "set snmp contact x\ndelete snmp location")).toContain(
    "line 2: nothing to delete",
  );
});

test("the size of a version counts the lines that differ", async () => {
  await device("j9", "junos", START);
  await cli.apply(
    "load j9 @",
    `set ${P} term y then accept\nset interfaces ge-0/0/1 unit 0 family inet address 192.0.2.1/25`,
  );
  await cli.apply("load j9 @", "set interfaces ge-0/0/1 unit 0 family inet address 192.0.2.129/25");
  expect((await site.show("j9")).running?.latest).toMatchObject({ version: 3, added: 1, removed: 0 });
});

test("drift is shown as the lines that correct it", async () => {
  const { simulator } = await device("j3", "junos", START);
  simulator.edit(`<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
    <snmp xmlns="http://yang.juniper.net/junos-qfx/conf/snmp"><contact>lab 2</contact><location>x</location></snmp></configuration>`);
  const drift = await cli.tenure("drift j3 --as cli");
  expect(drift.code).toBe(3);
  expect(drift.out).toContain("\ndelete snmp location\nset snmp contact noc\n");
});

test("a service writes set lines with parameters, keeps their order, and removes only its own", async () => {
  const { running } = await device("j4", "junos", START);
  const lines = `interfaces { \${params.port} { description "to \${params.peer}"; } }
set policy-options community c members [ \${params.members} ]
set policy-options policy-statement q term z then accept
set policy-options policy-statement q term a then reject`;
  await cli.apply(
    "service put @",
    linesService("edge", "j4", [{ lines }], { port: "ge-0/0/1", peer: "r2; }", members: ["1:2", "1:1"] }),
  );
  expect((await running()).split("\n").filter((line) => !START.includes(line))).toEqual([
    'set interfaces ge-0/0/1 description "to r2; }"',
    "set policy-options community c members 1:2",
    "set policy-options community c members 1:1",
    "set policy-options policy-statement q term z then accept",
    "set policy-options policy-statement q term a then reject",
  ]);
  await cli.apply("service remove edge");
  expect(await running()).toBe(START);

  const rules = [
    { lines: "set system name-server 192.0.2.1", exclusive: true },
    { lines: "delete snmp contact\nset system root-authentication encrypted-password ${params.key}" },
  ];
  writeFileSync(`${site.folder}/key`, "$6$s3cret", { mode: 0o600 });
  await cli.apply("load j4 @", "set system name-server 192.0.2.9");
  await cli.apply("service put @", linesService("dns", "j4", rules, { key: { secretRef: `file:${site.folder}/key` } }));
  expect(await cli.ok("show j4 --as cli")).toMatch(/encrypted-password "secret \S+"\n/u);
  expect(await running()).toBe(
    START.replace(
      "snmp contact noc",
      () => 'system name-server 192.0.2.1\nset system root-authentication encrypted-password "$6$s3cret"',
    ),
  );
});

test("SR Linux takes nested text, and its plan's lines give the same configuration", async () => {
  const start = "set / routing-policy policy p statement 1\nset / routing-policy policy p statement 2\n";
  const { running } = await device("s1", "srlinux", start);
  const ticket =
    "delete / routing-policy policy p statement 1\nrouting-policy { policy p {\n statement 1 { action { policy-result accept } }\n} }\n";
  const plan = await cli.plan("load s1 @", ticket);
  const lines = await cli.ok(`plan show ${plan.plan} --as cli`);
  await site.apply(plan);
  const wanted =
    "set / routing-policy policy p statement 2\nset / routing-policy policy p statement 1 action policy-result accept\n";
  expect(await running()).toBe(wanted);
  expect(await cli.ok(`convert --yang ${ciSet("srlinux").paths[0]} --to cli @`, start + lines)).toBe(wanted);
});

test("a rule's set lines are judged and fixed, in desired state and on the device", async () => {
  const { simulator, running } = await device("j5", "junos", `${START}set interfaces ge-0/0/2 disable\n`);
  const lines = "set interfaces ge-* mtu 9000\ndelete snmp contact\ndelete snmp location";
  await cli.ok("service put @ --record", `kind: compliance\nname: base\ndevices: j5\nlines: ${JSON.stringify(lines)}`);
  expect((await cli.tenure("compliance --rule base")).text).toContain("set interfaces ge-0/0/2 mtu 9000");
  await cli.apply("compliance --fix base --desired");
  const fixed = await running();
  expect(fixed.split("\n").filter((line) => /mtu|snmp/u.test(line))).toEqual([
    "set interfaces ge-0/0/1 mtu 9000",
    "set interfaces ge-0/0/2 mtu 9000",
  ]);

  simulator.edit(`<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
    <interfaces xmlns="http://yang.juniper.net/junos-qfx/conf/interfaces"><interface><name>ge-0/0/1</name><mtu>1500</mtu></interface></interfaces>
    <snmp xmlns="http://yang.juniper.net/junos-qfx/conf/snmp"><location>x</location></snmp></configuration>`);
  await cli.tenure("drift j5");
  expect((await cli.tenure("compliance --rule base")).code).toBe(3);
  await cli.apply("compliance --fix base --running");
  expect(await running()).toBe(fixed);
});

test("a Native document names the keyword of an entry as Junos does", async () => {
  const filters = `set ${P} term n from route-filter 10.0.0.0/8 upto /24
set ${P} term n from route-filter 192.0.2.0/24 exact
set ${P} term n then community add blue
`;
  const community = "set policy-options community blue members 1:1\n";
  const { running } = await device("j6", "junos", community + START);
  const term =
    `{ name: n, from: { route-filter: [{ address: 10.0.0.0/8, upto: /24 }, { address: 192.0.2.0/24, exact: true }] },
    then: { community: { add: true, community-name: blue } } }`.replace("\n", "");
  const subtree = `{ path: "/configuration/policy-options/policy-statement[name=p]", value: { term: ${term} } }`;
  await cli.apply("service put @", `kind: Native\nname: n\ntargets: [j6]\nspec: { subtrees: [${subtree}] }`);
  expect(await running()).toContain(filters);
  // No RoutingPolicy expresses `through`.
  const backup = `${await running()}set ${P} term n from route-filter 0.0.0.0/0 through 0.0.0.0/32\n`;
  const out = `${site.folder}/found`;
  await cli.ok(`discover --yang ${ciSet("junos").paths[0]} --from r1=@ --out ${out}`, backup);
  const files = readdirSync(out, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".yaml"));
  expect(files.map((name) => readFileSync(`${out}/${name}`, "utf8")).join("")).toMatch(
    /upto: "?\/24[^]*exact: true[^]*add: true/u,
  );
});

test("discover reads a backup, and names the line that it leaves out", async () => {
  const run = await cli.tenure(
    `discover --yang ${ciSet("junos").paths[0]} --from r1=@`,
    `${START}set chassis typo 1\n`,
  );
  expect(run.text).toContain("unknown keyword typo: not in the device's YANG modules (line 5)");
  expect(run.out).toMatch(/^RoutingPolicy +1 /mu);
});

test("a changed SNMP community is drift, also after a plan, until an import accepts it", async () => {
  const { simulator } = await device(
    "snmp1",
    "junos",
    `${START}set snmp community first-word authorization read-only\n`,
  );
  await cli.ok("drift snmp1");
  simulator.edit(`<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
    <snmp xmlns="http://yang.juniper.net/junos-qfx/conf/snmp">
    <community><name>second-word</name><authorization>read-write</authorization></community></snmp></configuration>`);
  const { code, text } = await cli.tenure("drift snmp1");
  expect(code).toBe(3);
  expect(text).toMatch(/changed out of band: configuration snmp community[^]*tenure import snmp1/u);
  expect(text).not.toMatch(/(first|second)-word/u);
  await cli.apply("load snmp1 @", "set snmp location lab\n");
  expect((await site.show("snmp1")).sync.kind).toBe("drift");
  expect((await cli.tenure("drift snmp1")).code).toBe(3);
  expect(await cli.tenure("import snmp1")).toMatchObject({
    code: 3,
    text: expect.stringContaining("changed out of band: configuration snmp community"),
  });
  await cli.ok("import snmp1 --overwrite-desired");
  await cli.ok("drift snmp1");
});

const COMMUNITY = `<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
  <snmp xmlns="http://yang.juniper.net/junos-qfx/conf/snmp"><community><name>new-word</name></community></snmp>
  </configuration>`;

test("an SNMP community that appears between planning and apply is not accepted", async () => {
  const { simulator } = await device("snmp2", "junos", START);
  const plan = await cli.plan("load snmp2 @", "set snmp location lab\n");
  simulator.edit(COMMUNITY);
  await site.apply(plan);
  expect((await site.show("snmp2")).sync.kind).toBe("drift");
  expect((await cli.tenure("drift snmp2")).code).toBe(3);
});

test("planning ends the sync of a device with a new SNMP community", async () => {
  const { simulator } = await device("snmp3", "junos", START);
  simulator.edit(COMMUNITY);
  await cli.plan("load snmp3 @", "set snmp location lab\n");
  expect((await site.show("snmp3")).sync.kind).toBe("drift");
});
