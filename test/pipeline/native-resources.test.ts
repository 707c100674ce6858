/** Adoption, edit and undo of an object that no kind can express, through the command line. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { readModules } from "../../simulator/simulator-config.ts";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const CONFIG = `<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
  <policy-options xmlns="http://yang.juniper.net/junos-qfx/conf/policy-options"><policy-statement><name>mark</name>
    <term><name>z</name><from><tag>3</tag></from><then><reject/></then></term>
    <term><name>a</name><then><tag><tag>777</tag></tag></then></term>
  </policy-statement></policy-options>
</configuration>`;

async function junosSite() {
  const site = await startSite();
  onTestFinished(() => site.stop());
  const [device] = await site.imported(["r1"], {
    modules: await readModules(ciSet("junos").paths),
    initialConfigXml: CONFIG,
  });
  return { site, device, cli: commandLine(site) };
}

test("a native policy is adopted without a change, edited and reverted", async () => {
  const { site, device, cli } = await junosSite();
  const [folder, before] = [`${site.folder}/found`, device.configXml("running")];
  const file = `${folder}/devices/r1.yaml`;
  expect(await cli.ok(`discover r1 --out ${folder}`)).toMatch(/^RoutingPolicy +0 +1 +0 +0$/mu);
  expect(await cli.apply(`service put ${folder} --adopt`)).toMatch(/^applied/u);
  expect(device.configXml("running")).toBe(before);

  writeFileSync(file, readFileSync(file, "utf8").replace("777", "888"));
  const plan = await cli.plan(`service put ${folder}`);
  await site.apply(plan);
  expect(device.configXml("running")).toBe(before.replace("777", "888"));
  await cli.apply(`plan revert ${plan.plan}`);
  expect(device.configXml("running")).toBe(before);
});

const terms = (name, term) =>
  stringify({
    ...{ kind: "Native", name, targets: ["r1"] },
    spec: { subtrees: [{ path: "/configuration/policy-options/policy-statement[name=mark]", value: { term } }] },
  });

test("the plan of a removal warns of a term that loses its action", async () => {
  const { cli } = await junosSite();
  await cli.apply("service put @", terms("own", [{ name: "z", then: { accept: true } }]));
  expect(await cli.ok("service remove own")).toMatch(/term z of routing policy mark will have no final/u);
});

test("the order of terms that a resource only adds to is reported as drift, and repaired after an override", async () => {
  const { site, device, cli } = await junosSite();
  const [put, before] = [`service put ${site.folder}/net`, device.configXml("running")];
  mkdirSync(`${site.folder}/net`);
  writeFileSync(
    `${site.folder}/net/own.yaml`,
    terms("own", [
      { name: "z", from: { protocol: ["bgp"] } },
      { name: "a", from: { protocol: ["bgp"] } },
    ]),
  );
  await cli.apply(put);
  const ordered = device.configXml("running");
  device.edit(
    CONFIG.replace(
      /<term>[^]*<\/term>/u,
      '<term xmlns:y="urn:ietf:params:xml:ns:yang:1" y:insert="first"><name>a</name></term>',
    ),
  );
  expect(await cli.tenure("drift r1")).toMatchObject({ out: expect.stringContaining("mark") });
  expect(await cli.ok(put)).toContain("To correct own");
  await cli.ok("import r1 --overwrite-desired");
  expect(await cli.ok("service show own")).toContain("--repair own");
  await cli.apply(`${put} --repair own`);
  expect(device.configXml("running")).toBe(ordered);
  await cli.apply("service remove own");
  expect(device.configXml("running")).toBe(before);
});

const termPath = (name) => `/configuration/policy-options/policy-statement[name=new]/term[name=${name}]`;
const accepting = (names) => [...names].map((name) => ({ path: termPath(name), value: { then: { accept: true } } }));
const adding = (names) => [...names].map((name) => ({ path: termPath(name), value: { from: { protocol: ["bgp"] } } }));
const native = (name, subtrees, renamedFrom?) =>
  stringify({ kind: "Native", name, renamedFrom, targets: ["r1"], spec: { subtrees } });
const orderOn = (device) =>
  device
    .configXml("running")
    .match(/(?<=<name>)[p-s](?=<)/gu)
    .join("");

test("the owner of terms orders them, and a service that adds to them does not, also in a rename", async () => {
  const { device, cli } = await junosSite();
  await cli.apply("service put @", native("own", accepting("pqr")));
  await cli.apply("service put @", native("more", adding("rq")));
  expect(orderOn(device)).toBe("pqr");
  await cli.apply(
    "service put @",
    `${native("own2", accepting("qpr"), "own")}---\n${native("more2", adding("rq"), "more")}`,
  );
  expect(orderOn(device)).toBe("qpr");
});

test("a term to which a resource added stays deleted when the resource is edited", async () => {
  const { site, device, cli } = await junosSite();
  mkdirSync(`${site.folder}/net`);
  const put = (last) => {
    writeFileSync(
      `${site.folder}/net/own.yaml`,
      native("own", [...accepting("p"), ...adding("q"), ...accepting(last)]),
    );
    return cli.apply(`service put ${site.folder}/net`);
  };
  await cli.apply("service put @", native("base", accepting("q")));
  await put("r");
  expect(orderOn(device)).toBe("pqr");
  await cli.apply(`delete r1 ${termPath("q")}`);
  await put("rs");
  expect(orderOn(device)).toBe("prs");
});

const BLOCK = `set policy-options policy-statement mark term block then reject
insert policy-options policy-statement mark term block before term a
`;

async function adoptedPolicy() {
  const { site, device, cli } = await junosSite();
  const put = `service put ${site.folder}/found`;
  await cli.ok(`discover r1 --out ${site.folder}/found`);
  await cli.apply(`${put} --adopt`);
  const [{ name }] = await cli.plan("service list");
  const status = async () => (await site.service(name)).status;
  return { device, cli, put, name, status, file: `${site.folder}/found/devices/r1.yaml` };
}

test("a term that is pasted into an exclusive subtree breaks its service, until a repair deletes it", async () => {
  const { device, cli, put, name, status } = await adoptedPolicy();
  const before = device.configXml("running");
  const review = await cli.ok("load r1 @", BLOCK);
  expect(review).toContain(`breaks service ${name}`);
  expect(review).toMatch(/spec\.subtrees\[0\]\.value\.term/u);
  await cli.apply("load r1 @", BLOCK);
  expect(await status()).toMatchObject({ because: [{ path: expect.stringMatching(/term\[name='block'\]$/u) }] });
  expect(await cli.ok(put)).toMatch(/Not corrected[^]*term block is configured/u);
  await cli.apply(`${put} --repair ${name}`);
  expect(device.configXml("running")).toBe(before);
  expect(await status()).toEqual({ kind: "consistent" });
});

test("an accepted setting in a stated term outlives an edit of the file, and ends as an override once the file has it", async () => {
  const { device, cli, put, status, file } = await adoptedPolicy();
  device.edit(CONFIG.replace("<tag>3</tag>", "<protocol>static</protocol>"));
  await cli.apply("plan create --device r1 --direction accept");
  expect(await status()).toMatchObject({ because: [{ path: expect.stringContaining("protocol") }] });
  writeFileSync(file, readFileSync(file, "utf8").replace("777", "888"));
  await cli.apply(put);
  expect(device.configXml("running")).toMatch(/static[^]*888/u);
  expect(await status()).toMatchObject({ kind: "inconsistent" });
  writeFileSync(file, readFileSync(file, "utf8").replace("from: { ", "from: { protocol: [static], "));
  expect(await cli.apply(put)).toMatch(/^applied/u);
  expect(await status()).toEqual({ kind: "consistent" });
});

test("a document that adds to the exclusive subtree of another in the same put is refused", async () => {
  const { cli } = await junosSite();
  const path = "/configuration/policy-options/policy-statement[name=new]";
  const whole = `${native("first", [{ path, value: { term: [{ name: "p", then: { accept: true } }] } }])}exclusive: true\n`;
  const { code, text } = await cli.tenure("service put @", `${whole}---\n${native("second", accepting("q"))}`);
  expect(code).toBe(1);
  expect(text).toContain("first allows only its own entries");
});
