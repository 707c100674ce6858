import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ADDRESS_FUNCTIONS } from "../../../../services/addresses/address-functions.ts";
import { parseAddressOrPrefix } from "../../../../services/addresses/address.ts";
import { readCel } from "../../../../services/compile/cel.ts";
import { CompileBudget } from "../../../../services/compile/compile-budget.ts";

function evaluated(expression: string): string {
  const program = readCel(expression, { variables: new Set(), parameters: undefined });
  if (typeof program !== "function") return `${program.kind}: ${program.message}`;
  const outcome = program({}, new CompileBudget());
  return outcome.kind === "value" ? String(outcome.value) : `${outcome.problem.kind}: ${outcome.problem.message}`;
}

test("docs/reference/services.md has a true example of every address function", () => {
  const text = readFileSync(new URL("../../../../docs/reference/services.md", import.meta.url), "utf8");
  const rows = [...text.matchAll(/^\| `((cidr\w+|ip[A-Z]\w+)\([^`]+)` \| `([^`]+)`/gmu)];
  expect(rows.map((row) => row[2])).toEqual([...ADDRESS_FUNCTIONS.keys()]);
  for (const [, call = "", , result] of rows) expect(evaluated(call)).toBe(result);
});

test.each([
  ['cidrHost("10.0.0.3/31", 0)', "10.0.0.2"],
  ['cidrHost("10.0.0.3/32", -1)', "10.0.0.3"],
  ['cidrHost("10.0.0.0/24", -2)', "10.0.0.254"],
  ['cidrHost("2001:DB8:0::/127", 1u)', "2001:db8::1"],
  ['cidrHost("::/0", -1)', "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff"],
  ['cidrSubnet("2001:db8::/32", 64, -1)', "2001:db8:ffff:ffff::/64"],
  ['cidrAddress("1:0:0:2:0:0:3:0/64")', "1::2:0:0:3:0"],
  ['cidrAddress("::1.2.3.4/128")', "::102:304"],
  ['cidrNetmask("0.0.0.0/0")', "0.0.0.0"],
  ['cidrLength("10.0.0.0/8") + 1', "9"],
  ['cidrHost("10.0.0.0/8", 1) + "/8"', "10.0.0.1/8"],
  ['cidrContains("10.0.0.0/24", "10.0.0.0/23")', "false"],
  ['cidrContains("::/0", "10.0.0.1")', "false"],
  ['ipAdd("10.0.1.0", -1)', "10.0.0.255"],
  ['ipAdd("10.0.0.2/31", 1)', "10.0.0.3/31"],
  ['cidrHost("10.0.0.2/31", 2)', "value: 10.0.0.2/31 has no address 2; they are numbered from 0 to 1"],
  ['cidrHost("10.0.0.2/31", -3)', "value: 10.0.0.2/31 has no address -3; they are numbered from 0 to 1"],
  ['cidrSubnet("10.0.0.0/24", 8, 0)', "value: a subnet of 10.0.0.0/24 has a length from 24 to 32, not 8"],
  ['cidrSubnet("10.0.0.0/24", 25, 2)', "value: 10.0.0.0/24 has no /25 subnet 2; they are numbered from 0 to 1"],
  ['ipAdd("255.255.255.255", 1)', "value: 255.255.255.255 plus 1 is outside the IPv4 address space"],
  ['ipAdd("10.0.0.2/31", 2)', "value: 10.0.0.2 plus 2 is outside 10.0.0.2/31"],
  ['cidrLength("10.0.0.1")', 'value: "10.0.0.1" is not a prefix such as 192.0.2.0/24 or 2001:db8::/32'],
  ['cidrLength("hunter2")', "value: an argument is not a prefix such as 192.0.2.0/24 or 2001:db8::/32"],
  ['cidrHost("10.0.0.0/8", 1.5)', "value: an argument is not an integer; convert it with int(..)"],
  ['cidrHost("10.0.0.0/8")', "syntax: wrong number of arguments; write cidrHost(prefix, n)"],
])("%s gives %s", (expression, result) => {
  expect(evaluated(expression)).toBe(result);
});

test.each([
  ...["", "10.1", "010.0.0.1", "0x0a.0.0.1", "167772161", "10.0.0.256", " 10.0.0.1", "10.0.0.1\n", "10.0.0.0/33"],
  ...["10.0.0.0/08", "fe80::1%eth0", "1::2::3", "::00001", "1:2:3:4::5:6:7:8", "::ffff:1.2.3.04", "::/129", ":1::"],
])("%j is neither an address nor a prefix", (text) => {
  expect(parseAddressOrPrefix(text)).toBeUndefined();
});
