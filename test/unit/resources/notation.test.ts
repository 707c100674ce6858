import { expect, test } from "vitest";
import { prefixContains } from "../../../model/values/address-bits.ts";
import * as notation from "../../../resources/kinds/notation.ts";

test.each([
  ["65546", 65_546],
  ["1.10", 65_546],
  ["0.1", 1],
  ["500.65083", 32_833_083],
  ["1.65536", undefined],
  ["1.", undefined],
  ["", undefined],
  [undefined, undefined],
])("AS number %s is %s", (text, asn) => {
  expect(notation.asPlain(text)).toBe(asn);
});

test.each([
  ["20-22,10", [10, 20, 21, 22]],
  [" 10 20 .. 21, 10", [10, 20, 21]],
  ["4094", [4094]],
  ["0", undefined],
  ["4095", undefined],
  ["22-20", undefined],
  ["10-", undefined],
  ["", undefined],
])("VLANs %j are %j", (text, ids) => {
  expect(notation.parseVlans(text)).toEqual(ids);
});

test("three or more consecutive VLANs form a range", () => {
  expect(notation.vlanRanges([1, 3, 4, 6, 7, 8])).toBe("1,3,4,6-8");
});

test("masks and prefix lengths convert both ways", () => {
  expect([0, 23, 32].map(notation.netmask)).toEqual(["0.0.0.0", "255.255.254.0", "255.255.255.255"]);
  for (let length = 0; length <= 32; length++) expect(notation.maskLength(notation.netmask(length))).toBe(length);
  expect(notation.maskLength("255.0.255.0")).toBeUndefined();
});

test("areas and addresses have one form", () => {
  expect(["0", "256", "4294967295", "0.0.0.1"].map(notation.areaId)).toEqual([
    "0.0.0.0",
    "0.0.1.0",
    "255.255.255.255",
    "0.0.0.1",
  ]);
  expect(["2001:DB8:0:0::1", "NTP.example"].map(notation.plainAddress)).toEqual(["2001:db8::1", "NTP.example"]);
});

test.each([
  ["192.0.2.0/25", "192.0.2.127", true],
  ["192.0.2.0/25", "192.0.2.128", false],
  ["192.0.2.0/25", "192.0.2.0/24", false],
  ["0.0.0.0/0", "203.0.113.0/24", true],
  ["0.0.0.0/0", "::1", false],
  ["2001:db8::/32", "2001:db8:1::/48", true],
  ["2001:db8::/32", "2001:db9::1", false],
  ["::ffff:0:0/96", "::ffff:192.0.2.1", true],
])("%s contains %s: %s", (prefix, inner, expected) => {
  expect(prefixContains(prefix, inner)).toBe(expected);
});
