import { expect, test } from "vitest";
import { offlineLab } from "../../support/offline-lab.ts";
import { scopeModules, setting, sys } from "../../support/scope-model.ts";

const lab = offlineLab();
for (const { name, text } of scopeModules) lab.write(`box/${name}`, text);
lab.write("plain.xml", sys("<rule><name>a</name></rule>"));
lab.write("odd.xml", Buffer.from(sys("<rule><name>a</name><action>\xfc</action></rule><mtu>0</mtu>"), "latin1"));
lab.write("typo.xml", sys("<mut>100</mut>"));
lab.write("empty.json", "{}");

const run = (line: string) => lab.run([...line.split(" "), "--yang", "box"]);
const GENERIC = "--profile netconf-generic";

test("case 106: with a profile, convert and validate list what they leave out", async () => {
  expect((await run("convert --to json typo.xml")).err).toContain("invalidValues: warn");
  const converted = await run(`convert --to json --json ${GENERIC} odd.xml`);
  expect(JSON.parse(converted.out)).toMatchObject({
    content: { "box:sys": { rule: [{ name: "a" }] } },
    unmanaged: [{ path: "/box:sys/mtu" }, { path: "/box:sys/rule[name='a']/action" }],
  });
  const validated = await run(`validate ${GENERIC} odd.xml`);
  expect([validated.code, validated.out]).toEqual([1, expect.stringContaining("0 errors, 2 warnings")]);
});

test("compare keeps the desired file strict and renders no request that deletes unmanaged nodes", async () => {
  expect((await run(`compare ${GENERIC} plain.xml odd.xml`)).code).toBe(0);
  expect((await run(`compare ${GENERIC} typo.xml plain.xml`)).code).toBe(1);
  const request = `compare ${GENERIC} --as netconf empty.json odd.xml`;
  expect(await run(request)).toMatchObject({ code: 1, out: "" });
  expect((await run(`${request} --allow-delete-unmanaged /box:sys/rule[name='a']`)).code).toBe(3);
});

test("case 109: a deactivated node is a difference without a profile, and is never converted", async () => {
  lab.write("off.xml", sys('<rule inactive="inactive"><name>a</name></rule>'));
  const compared = await run("compare plain.xml off.xml");
  expect([compared.code, compared.err]).toEqual([3, expect.stringContaining("rule[name='a']")]);
  expect((await run("convert --to xml off.xml")).err).toContain("[deactivated-node]");
});

test("case 108: a vendor namespace names its profile and the device setting", async () => {
  lab.write("xnm.xml", '<sys xmlns="http://xml.juniper.net/xnm/1.1/xnm"><host>r1</host></sys>');
  expect((await run("convert --to goal xnm.xml")).err).toMatch(/--profile juniper-junos.*yang-compliant/);
  lab.write("j.yaml", "kind: device-profile\nname: j\nextends: juniper-junos\nmanagedModules: [box]\n");
  expect((await run("convert --to goal --profile j.yaml xnm.xml")).out).toBe('{"box:sys":{"host":"r1"}}');
});

test("case 110: the feature that removed a node is named, and a profile skips a file header", async () => {
  lab.write("saved.json", '{"_header":{},"box:sys":{"legacy":"x"}}');
  lab.write("p.yaml", "kind: device-profile\nname: p\nignoredNodes: [_header]\n");
  expect((await run("validate saved.json")).out).toMatch(/not modern.*--features/);
  expect((await run("validate --profile p.yaml --features box: saved.json")).code).toBe(0);
});

test("case 155: gnmic output is read", async () => {
  lab.write("get.json", '[{"source":"r1:57400","updates":[{"Path":"box:sys","values":{"box:sys":{}}}]}]');
  expect((await run("convert --to xml get.json")).code).toBe(0);
});

test("path and service compile apply the profile's secret rules", async () => {
  const path = "/box:sys/user[name='a']/password";
  lab.write("clear.yaml", "kind: device-profile\nname: c\nsecrets: [{ leaf: password, returned: clear }]\n");
  lab.write("s.yaml", "kind: device-profile\nname: s\nsecrets: [{ leaf: password, returned: stable }]\n");
  lab.write("service.yaml", setting(path, "medlar"));
  expect((await run(`path --from instance --to gnmi --profile s.yaml ${path}`)).err).toContain("secret");
  expect((await run("service compile --profile clear.yaml service.yaml")).out).toContain("medlar");
  const { err } = await run("service compile --profile s.yaml service.yaml");
  expect(err).toContain("[rule-secret-literal]");
  expect(err).not.toContain("medlar");
});

test("an error reply is not an empty configuration, and a reply saved from the CLI is unwrapped", async () => {
  lab.write("flat.yaml", 'kind: device-profile\nname: flat\nxmlDialect: { namespaces: [""] }\n');
  lab.write("error.xml", "<rpc-reply><rpc-error><error-tag>access-denied</error-tag></rpc-error></rpc-reply>");
  lab.write("cli.xml", "<rpc-reply><sys><host>r1</host></sys></rpc-reply>");
  expect((await run("convert --to goal --profile flat.yaml error.xml")).err).toContain("[no-data]");
  expect((await run("convert --to goal --profile flat.yaml cli.xml")).out).toContain('"host":"r1"');
});

test("case 108: a Junos namespace that contains the release is read by local names", async () => {
  const namespace = "http://yang.juniper.net/yang/1.1/jc/configuration/junos-ex/17.4R1.1";
  lab.write("release.xml", `<sys xmlns="${namespace}"><host>r1</host></sys>`);
  expect((await run("convert --to goal release.xml")).err).toContain("--profile juniper-junos");
  expect((await run("convert --to goal --profile juniper-junos release.xml")).out).toBe('{"box:sys":{"host":"r1"}}');
});
