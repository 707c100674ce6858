import { expect, test } from "vitest";
import { searchParameters } from "../../../analysis/search/parameter-search.ts";
import { textMatcher } from "../../../analysis/search/text-matcher.ts";
import { vlanInLine } from "../../../analysis/search/vlan-search.ts";

test.each([
  ["10.0.0.1", "10.0.0.1/24", "exact"],
  ["10.0.0.1", "to 10.0.0.2, then 10.0.0.1.", "exact"],
  ["10.0.0.1", "10.0.0.1:100", "exact"],
  ["10.0.0.1", "10.0.0.2/10.0.0.1", "exact"],
  ["10.0.0.1", "10.0.0.10", undefined],
  ["10.0.0.1", "110.0.0.1", undefined],
  ["10.0.0.1", "1.3.10.0.0.1", undefined],
  ["10.0.0.1", "10.0.0.0/31", "covers"],
  ["10.0.0.1", "10.0.0.2/31", undefined],
  ["10.0.0.1", "10.0.0.0 255.255.0.0", "covers"],
  ["10.0.0.1", "0.0.0.0 0.0.0.0", "covers"],
  ["10.0.0.1", "10.0.0.2 0.0.0.0", undefined],
  ["10.0.0.1", "10.0.0.0 0.0.0.255", "covers"],
  ["10.0.1.1", "10.0.0.0 0.0.0.255", undefined],
  ["10.0.0.1", "10.0.0.2 10.0.0.3", undefined],
  ["10.0.0.0 255.255.255.0", "10.0.0.0/24", "exact"],
  ["10.0.0.1/255.255.255.0", "10.0.0.1/24", "exact"],
  ["203.0.113.255", "203.0.113.128/25", "covers"],
  ["10.0.0.1", "::/0", undefined],
  ["10.0.0.0/23", "10.0.1.7", "inside"],
  ["10.0.0.0/23", "10.0.2.7", undefined],
  ["10.0.0.0/23", "10.0.0.0/8", "covers"],
  ["10.0.0.0/30", "10.0.0.1/24", "covers"],
  ["2001:0DB8:0:0:0:0:0:1", "2001:db8::1", "exact"],
  ["2001:db8::1", "[2001:DB8:0::0001]:830", "exact"],
  ["2001:db8::1", "peer:2001:db8::1: down", "exact"],
  ["2001:db8::1", "2001:db8::10", undefined],
  ["2001:db8::1", "2001:db8::1:1", undefined],
  ["2001:db8::1", "2001:db8::/32", "covers"],
  ["2001:db8::", "2001:db8::1", "text"],
  ["::1", "2001:db8::1", undefined],
  ["fe80::1%eth0", "fe80::1%eth1", "exact"],
  ["::ffff:a00:1", "::ffff:10.0.0.1", "exact"],
  ["UPLINK", "Uplinks of Zürich", "text"],
  ["eth1", "eth10", undefined],
  ["20", "120", undefined],
  ["10.64.", "10.64.0.1", "text"],
  ["a.*(", "abc(", undefined],
])("%s in %s: %s", (text, value, match) => {
  expect(textMatcher(text).test(value)?.match).toBe(match);
});

test.each([
  ["switchport trunk allowed vlan 10-30,99", "covers"],
  ["switchport trunk allowed vlan 10,120,200-210", undefined],
  ['trunk-vlans "10..30"', "covers"],
  ["trunk-vlans 20", "text"],
  ["set interfaces ae0 unit 0 family ethernet-switching vlan members [ staff 15-25 ]", "covers"],
  ["set vlans pool vlan-id-list 15-25", "covers"],
  ["monitor session 1 source vlan 10 , 19 - 29 rx", "covers"],
  ["spanning-tree vlan 10 max-age 20", undefined],
])("VLAN 20 in %s: %s", (line, match) => {
  expect(vlanInLine(line, 20)?.match).toBe(match);
});

test("secret parameters, their placeholders and references are not searched", () => {
  const parameters = {
    peers: [{ note: "no secret", password: "secret", pin: { secret: "secret" }, hash: "$6$secret" }],
    login: { secretRef: "env:secret" },
  };
  expect(searchParameters(parameters, ["pin"], textMatcher("secret"))).toMatchObject([{ parameter: "peers[0].note" }]);
});
