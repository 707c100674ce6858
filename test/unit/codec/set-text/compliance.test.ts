import { expect, test } from "vitest";
import { setLineFix } from "../../../../analysis/compliance/set-line-fix.ts";
import { nodeReader } from "../../../../analysis/query/node-reader.ts";
import { hiddenTest } from "../../../../analysis/query/query-model.ts";
import { itemsOf } from "../../../../codec/items.ts";
import { withoutPauses } from "../../../../model/steps.ts";
import { UNMANAGED_REASONS } from "../../../../model/unmanaged.ts";
import { readServiceDocuments } from "../../../../services/documents/documents.ts";
import { valueOf } from "../../../support/results.ts";
import { smallSyntax, textTools } from "../../../support/set-text.ts";

const junos = await smallSyntax("junos");
const srlinux = await smallSyntax("srlinux");
const scope = { tolerated: new Set(UNMANAGED_REASONS), exclusionOf: () => undefined, isSecret: () => false };

const JUNOS = `set groups site system name-server 192.0.2.53
set groups site interfaces <xe-*> mtu 9000
set groups site interfaces fxp0 unit 0
set groups unused snmp location lab
set apply-groups site
set interfaces ge-0/0/1 mtu 9000
set interfaces ge-0/0/2 description "to core"
set interfaces xe-0/0/1 disable
set interfaces et-0/0/1 mtu 9000
deactivate interfaces et-0/0/1
set system root-authentication encrypted-password s3cret
set system services netconf ssh
set system syslog host 192.0.2.14 any notice`;
const SRLINUX = "set / system dns server-list [ 192.0.2.1 ]\nset / system ntp server 192.0.2.9";

function judged(syntax, config: string, subject) {
  const tree = valueOf(textTools(syntax).read(config, { scope }));
  const reader = nodeReader(subject, syntax);
  if (!("read" in reader)) return { tree, violations: [], gaps: [reader] };
  const items = itemsOf(tree).map((item) => ({ item }));
  const { nodes, gaps } = withoutPauses(reader.read({ items, unmanaged: tree.unmanaged }));
  expect(JSON.stringify([nodes, gaps])).not.toContain("s3cret");
  return { tree, violations: nodes.flatMap(({ path, value }) => (value === true ? [] : path)), gaps };
}

/** As a required and as a forbidden line. */
const results = (syntax, config: string, lines: string) =>
  [false, true].map((forbidden) => {
    const { violations, gaps } = judged(syntax, config, { lines, forbidden });
    return violations.length > 0 ? "fail" : gaps.length > 0 ? "unknown" : "pass";
  });

test.for([
  ["set system services netconf", "pass", "fail"],
  ["system { services { netconf { ssh; } } }", "pass", "fail"],
  ["system { services { netconf { } } host-name a; }", "fail", "fail"],
  ["system { host-name a; }", "fail", "pass"],
  ["set interfaces ge-* mtu 9000", "fail", "fail"],
  ["set interfaces ge-0/0/1 mtu 1500", "fail", "pass"],
  ['set interfaces ge-0/0/2 description "to *"', "pass", "fail"],
  ["set system syslog host *", "pass", "fail"],
  ["set system ntp server *", "fail", "pass"],
  ["set system syslog host * transport udp", "pass", "fail"],
  ["set system syslog host * transport *", "fail", "pass"],
  ["delete system services", "fail", "unknown"],
  ["delete snmp location", "pass", "unknown"],
  ["set system root-authentication encrypted-password *", "pass", "fail"],
  ["set system root-authentication encrypted-password s3cret", "unknown", "unknown"],
  ["set system name-server 192.0.2.53", "unknown", "unknown"],
  ["set interfaces xe-* mtu 9000", "unknown", "unknown"],
  ["set interfaces fxp* description *", "unknown", "pass"],
  ["set interfaces et-* mtu 9000", "unknown", "unknown"],
  ["set system ntp sever 192.0.2.1", "unknown", "unknown"],
  ["logging host 192.0.2.14", "unknown", "unknown"],
])("Junos %j: %s if required, %s if forbidden", ([lines, ...expected]) => {
  expect(results(junos, JUNOS, lines)).toEqual(expected);
});

test("a Junos interface may inherit from a range", () => {
  const config = "set interfaces interface-range r mtu 9000\nset interfaces ge-0/0/1 disable";
  expect(results(junos, config, "set interfaces ge-0/0/1 mtu 9000")).toEqual(["unknown", "unknown"]);
});

test.for([
  ["set / system dns server-list [ 192.0.2.1 ]", "pass", "fail"],
  ["set / system dns server-list [ 192.0.2.1 192.0.2.2 ]", "fail", "fail"],
  ["system { ntp { server * { iburst false } } }", "pass", "fail"],
  ["set / system ntp server * iburst true", "fail", "pass"],
])("SR Linux %j: %s if required, %s if forbidden", ([lines, ...expected]) => {
  expect(results(srlinux, SRLINUX, lines)).toEqual(expected);
});

function fixOf(syntax, config: string, lines: string, more = {}) {
  const subject = { lines, forbidden: false, ...more };
  const { tree, violations } = judged(syntax, config, subject);
  const input = { checked: tree, desired: tree, paths: new Set(violations), waived: new Set() };
  return withoutPauses(setLineFix(syntax, subject, input, hiddenTest(syntax)));
}

test("a fix writes only literal lines, and deletes only configured nodes", () => {
  const lines = `set interfaces ge-* mtu 9000
set system ntp server *
delete interfaces * disable
delete system syslog host * transport udp`;
  expect(fixOf(junos, JUNOS, lines)).toEqual({
    text: "set interfaces ge-0/0/2 mtu 9000\n",
    remove: [expect.stringMatching(/\[name='xe-0\/0\/1'\]\/disable$/u)],
    unfixed: [
      { path: "set system ntp server *", reason: expect.stringContaining("has *") },
      { path: "set system syslog host 192.0.2.14 transport udp", reason: expect.stringContaining("by default") },
    ],
  });
});

test("noOther deletes the entries that the rule does not require, and having is unknown", () => {
  const config = "set system syslog host 192.0.2.14 any notice\nset system syslog host 192.0.2.66 any notice";
  const lines = "set system syslog host 192.0.2.14 any notice";
  expect(fixOf(junos, config, lines, { noOther: "set system syslog host *" })).toEqual({
    text: "",
    remove: [expect.stringMatching(/host\[name='192.0.2.66'\]$/u)],
    unfixed: [],
  });
  expect(judged(junos, config, { lines, forbidden: false, having: "x" }).gaps).toHaveLength(1);
});

test("a fix keeps the other values of an SR Linux leaf-list", () => {
  expect(fixOf(srlinux, SRLINUX, "set / system dns server-list [ 192.0.2.2 192.0.2.3 ]").text).toBe(
    "set / system dns server-list [ 192.0.2.1 192.0.2.2 192.0.2.3 ]\n",
  );
});

test.for([
  ["set system login password minimum-length 12", "ok"],
  ["set system ntp server 192.0.2.1 key 1", "ok"],
  ["set snmp community * authorization read-only", "ok"],
  ["set system radius-server 192.0.2.1 secret word", "error"],
])("a rule with %j is %s", ([lines, kind]) => {
  const text = `kind: compliance\nname: r\ndevices: "*"\nlines: ${lines}`;
  expect(readServiceDocuments("r.yaml", text).kind).toBe(kind);
});
