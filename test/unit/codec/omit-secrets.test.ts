import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PLACEHOLDER, omitSecrets, placeholderLines } from "../../../codec/cli/typed/omit-secrets.ts";

const PROFILES = join(import.meta.dirname, "../../../profiles");
const profileTexts = readdirSync(PROFILES, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8"));

/** `@` stands for the placeholder. */
test.for([
  ["snmp-server community wren RO 10\nvlan 10", "snmp-server community @\nvlan 10"],
  ["user a priv 15 sec wren\nsnmp-s comm wren", "user a priv 15 sec @\nsnmp-s comm @"],
  ["tacacs server a\r\n key   7 wren;\r\nvlan 10", "tacacs server a\r\n key   @\nvlan 10"],
  ["username a password\nwren\nvlan 10", "username a password\n@\nvlan 10"],
  ["key chain a key 1 key-string wren", "key chain a key @"],
  ["no password\nvlan 10", "no password\nvlan 10"],
  ['set system radius-server a secret "wren wren" port 1', "set system radius-server a secret @"],
  ['set security x key "wren\nwren"\nset a b', "set security x key @\n@\nset a b"],
  ["edit snmp community\nset wren authorization read-only", "edit snmp community\n@"],
  ["snmp {\ncommunity wren {\nview wren;\n}\ncontact noc;\n}", "snmp {\ncommunity @ {\n@\n}\ncontact noc;\n}"],
  ['a {\n  secret "wren";\n  no-passwords;\n  port 1;\n}', "a {\n  secret @;\n  no-passwords;\n  port 1;\n}"],
  ["description a; secret wren;", "description a; secret @"],
  [
    '<a>\n<x:password xmlns:x="urn:x">wren</x:password>\n<b>1</b>',
    '<a>\n<x:password xmlns:x="urn:x">@</x:password>\n<b>1</b>',
  ],
  [
    "<snmp><community>\n<name>wren</name>\n</community>\n<b>1</b>",
    "<snmp><community>\n<name>@</name>\n</community>\n<b>1</b>",
  ],
  ["<description>a</description><key>wren</key><b><secret>\nwren", "<description>a</description><key>@\n@"],
  ['{\n"m:password": "wren",\n"mtu": 9000\n}', '{\n"m:password": @,\n"mtu": 9000\n}'],
  ['{\n"psk": [\n"]",\n"wren"\n],\n"mtu": 1\n}', '{\n"psk": [\n@\n@\n],\n"mtu": 1\n}'],
  ["- password: |\n    wren\n\n    wren\n  name: a", "- password: |\n    @\n\n    @\n  name: a"],
  ["snmp:\n  community:\n  - name: wren\n  contact: noc", "snmp:\n  community:\n  @\n  contact: noc"],
  ["-----BEGIN PRIVATE KEY-----\nwren\n-----END PRIVATE KEY-----\nvlan 10", "@\n@\n@\nvlan 10"],
  ["path ftp://a:wren@192.0.2.1/b\nexample $6$wren", "path @\nexample @"],
])("%j is kept as %j", ([text, kept]) => {
  const omitted = omitSecrets(text);
  expect(omitted).toBe(kept.replaceAll("@", PLACEHOLDER));
  expect(omitSecrets(omitted)).toBe(omitted);
});

test.for([
  "interface Gi1/0/5\n description password reset desk\n switchport access vlan 40\n authentication port-control auto\n no shutdown",
  "router ospf 1\n passive-interface default\nservice password-encryption\nntp server 192.0.2.1 key 5",
  "set interfaces ge-0/0/1 unit 0 family inet address 192.0.2.1/24\nset policy-options community own members 65000:1",
  "interfaces {\n    ge-0/0/1 {\n        mtu 9000;\n    }\n}",
  '<interfaces xmlns="urn:ietf:params:xml:ns:yang:ietf-interfaces">\n<interface><name>eth0</name></interface>\n</interfaces>',
])("a text without secrets is kept whole: %j", (text) => {
  expect(omitSecrets(text)).toBe(text);
});

test("every line with a secret in a shipped dialect loses it", () => {
  const patterns = profileTexts.flatMap((text) => text.match(/^[^#\n%]*\{secret\}/gmu) ?? []);
  const lines = patterns.map((each) =>
    each
      .replace(/<\w+:([\w-]+)\|[^>]*>/gu, "$1")
      .replace(/<[^>]*>/gu, "1")
      .replace("{secret}", "wren"),
  );
  expect(lines.length).toBeGreaterThan(50);
  expect(lines.filter((line) => omitSecrets(line).includes("wren"))).toEqual([]);
});

test("every secret leaf of a shipped profile loses its value, in each syntax", () => {
  const leafs = profileTexts.flatMap((text) => [...text.matchAll(/\{ leaf: "?([^",]+)/gu)].map(([, path]) => path));
  const texts = leafs.flatMap((path) => {
    const names = [
      "snmp",
      ...path
        .replaceAll("*", "x-")
        .replace(/-(?=\/|$)/gu, "")
        .split("/"),
    ];
    return [
      `set ${names.join(" ")} wren`,
      names.reduceRight((inner, name) => `<${name}>\n${inner}\n</${name}>`, "wren"),
      JSON.stringify(
        names.reduceRight((inner, name) => ({ [name]: inner }), "wren"),
        null,
        1,
      ),
      `${names.map((name, depth) => `${" ".repeat(depth)}${name}:`).join("\n")} wren`,
    ];
  });
  expect(leafs.length).toBeGreaterThan(50);
  expect(texts.filter((text) => omitSecrets(text).includes("wren"))).toEqual([]);
});

test("a placeholder is found while a part of it remains", () => {
  const lines = ["vlan 10", `key ${PLACEHOLDER}`, `key ${PLACEHOLDER.slice(0, -3)}`, `key ${PLACEHOLDER.slice(5)}`];
  expect(placeholderLines(lines.join("\n"))).toEqual([2, 3, 4]);
});
