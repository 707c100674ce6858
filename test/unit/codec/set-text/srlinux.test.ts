import { expect, test } from "vitest";
import { changeLines } from "../../../../codec/set-text/print-set-text.ts";
import { smallSyntax, textTools } from "../../../support/set-text.ts";

const syntax = await smallSyntax("srlinux");
const { roots, lines, findings } = textTools(syntax);

const FLAT = [
  'set / interface ethernet-1/1 description "to \\"spine\\"; 1"',
  "set / network-instance blue type ip-vrf",
  "set / routing-policy prefix-set own prefix 192.0.2.0/24 mask-length-range 24..32",
  "set / routing-policy policy out statement 20 action bgp local-preference set 200",
  "set / routing-policy policy out statement 10",
  "set / system dns server-list [ 192.0.2.2 192.0.2.1 ]",
];

const NESTED = `--{ running }--[  ]--
A:leaf1# info
    interface ethernet-1/1 {
        !!! the uplink
        description 'to "spine"; 1'
    }
    network-instance blue {
        type ip-vrf
    }
    routing-policy {
        prefix-set own {
            prefix 192.0.2.0/24 mask-length-range 24..32 {
            }
        }
        policy out {
            statement 20 { action { bgp { local-preference {
                set 200
            } } } }
            statement 10 {
            }
        }
    }
    system {
        dns {
            server-list [
                192.0.2.2
                192.0.2.1
            ]
        }
    }
--{ running }--[  ]--
A:leaf1# `;

test.each([
  ["flat text", `enter candidate\nset / system\n${FLAT.join("\n")}\ncommit now`],
  ["nested text", NESTED],
  ["CRLF", NESTED.replaceAll("\n", "\r\n")],
])("%s is printed as flat text", (_, text) => {
  expect(lines(text)).toEqual(FLAT);
});

test.each([
  "set /interface ethernet-1/1 mtu 9000",
  "/ interface ethernet-1/1 { mtu 9000 }",
  "interface ethernet-1/1\nsubinterface 0\nexit\nmtu 9000\ndelete subinterface 0",
  "--{ * candidate shared default }--[ interface ethernet-1/1 ]--\nA:admin@leaf1# mtu 9000",
  "set / interface ethernet-1/{1..3,7} mtu 9000\ndelete / interface ethernet-1/{2,3,7}",
])("follows %j", (text) => {
  expect(lines(text)).toEqual(["set / interface ethernet-1/1 mtu 9000"]);
});

test("the values of a leaf-list replace the earlier ones", () => {
  expect(lines(`set / system dns server-list [ 192.0.2.9 192.0.2.1 ]\n${FLAT[5]}`)).toEqual([FLAT[5]]);
});

test("the insert lines of diff flat set a leaf, and add to a leaf-list", () => {
  const servers = "/ system dns server-list";
  const text = `${FLAT[1].replace("set", "insert")}\nset ${servers} [ 192.0.2.2 ]\ninsert ${servers} [ 192.0.2.1 ]`;
  expect(lines(text)).toEqual([FLAT[1], FLAT[5]]);
});

test.each([
  ["set / routing-policy prefix-set own prefix 192.0.2.0/24 exact", "1: prefix needs its key mask-length-range"],
  ["set / network-instance * type ip-vrf", "1: network-instance needs its key name"],
  ["system {\n  dsn {\n a 1\n b 2\n } }", "2: unknown keyword dsn: not in the device's YANG modules"],
  ["set / interface ethernet-1/{3..1}", "1: invalid range"],
  ["set / interface ethernet-{1..999}/{1..999}", "1: the ranges give more than 100000 statements"],
])("refuses %j", (text, message) => {
  expect(findings(text)).toEqual([message]);
});

test("a change creates entries again to reorder them, and writes a leaf-list whole", () => {
  const config = (statements: string, servers: string) =>
    roots(`set / routing-policy policy p statement {${statements}}\nset / system dns server-list [ ${servers} ]`);
  expect(changeLines(syntax, config("1,2,3", "192.0.2.1 192.0.2.2"), config("1,3,2", "192.0.2.2"))).toEqual([
    "delete / routing-policy policy p statement 2",
    "delete / system dns server-list",
    "set / routing-policy policy p statement 2",
    "set / system dns server-list [ 192.0.2.2 ]",
  ]);
});
