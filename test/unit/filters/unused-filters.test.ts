/** A change is inert if it only edits filters whose names occur nowhere else. */
import { expect, test } from "vitest";
import type { DataTree } from "../../../model/tree.ts";
import { compare } from "../../../plan/compare/compare.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { sectionEffects } from "../../../plan/section/effects.ts";
import { touchesOnlyUnusedFilters } from "../../../services/filters/unused-filters.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { importedLab } from "../../support/resources/imported.ts";

function isInert(profile: DeviceProfile | undefined, before: DataTree, after: DataTree): boolean {
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  const meaning = changeReader(profile)(before, after);
  const effects = [...sectionEffects(meaning, operations), ...meaning.uncomputed(operations)];
  return touchesOnlyUnusedFilters({ before, after, operations, effects, ...meaning.filters });
}

const ACL = "ip access-list extended SPARE\n 10 permit tcp any any eq 22\n";
const WIDER = `${ACL} 20 permit tcp any any eq 443\n`;
const LIST = "ip prefix-list SPARE seq 5 permit 10.0.0.0/8\n";
const LONGER = `${LIST}ip prefix-list SPARE seq 10 permit 192.0.2.0/24\n`;
const MAP = "route-map SPARE permit 10\n set metric 5\n";
const PORT = "interface GigabitEthernet1\n ip address 192.0.2.1 255.255.255.0\n";
const ATTACHED = `${PORT} ip access-group SPARE in\n`;
const USER = "route-map OTHER permit 10\n match ip address prefix-list SPARE\n";
const STRANGE = "frobnicate packets using SPARE\n";
const RADIUS = "radius server one\n address ipv4 192.0.2.9\n";

test.each([
  ["a new access list", "", ACL, true],
  ["an edited access list", ACL, WIDER, true],
  ["a deleted access list", ACL, "", true],
  ["an edited prefix list", LIST, LONGER, true],
  ["a further entry of a route map", MAP, `${MAP}route-map SPARE deny 20\n`, true],
  ["an attached list", ACL + ATTACHED, WIDER + ATTACHED, false],
  ["a list that is attached now", ACL + PORT, WIDER + ATTACHED, false],
  ["a list that is detached now", ACL + ATTACHED, WIDER + PORT, false],
  ["a list that was named before it existed", ATTACHED, ACL + ATTACHED, false],
  ["a list that an unused route map names", LIST + USER, LONGER + USER, false],
  ["a list that an unknown line names", LIST + STRANGE, LONGER + STRANGE, false],
  ["a list that a RADIUS server may name", ACL + RADIUS, WIDER + RADIUS, false],
  ["a list beside a static route", LIST, `${LONGER}ip route 10.0.0.0 255.0.0.0 192.0.2.2\n`, false],
])("on IOS, %s", async (_title, before, after, expected) => {
  const { profile, read } = await cliModel("cisco-ios-cli");
  expect(isInert(profile, read(`hostname r1\n${before}`), read(`hostname r1\n${after}`))).toBe(expected);
});

test("on FRR, a prefix list is inert until a peer has it", async () => {
  const { profile, read } = await cliModel("frr");
  const peer = "router bgp 1\n neighbor 192.0.2.2 remote-as 2\n";
  const filtered = `${peer} address-family ipv4 unicast\n  neighbor 192.0.2.2 prefix-list SPARE in\n`;
  expect(isInert(profile, read(LIST + peer), read(LONGER + peer))).toBe(true);
  expect(isInert(profile, read(LIST + filtered), read(LONGER + filtered))).toBe(false);
});

test.each(["junos", "srlinux"] as const)("on %s, a prefix list is inert until a policy names it", async (family) => {
  const policy = { name: "in", statements: [{ name: "10", match: { prefixList: "spare" }, action: "accept" }] };
  const edited = async (...others) => {
    const tree = async (prefix: string) =>
      (await importedLab(family, [["PrefixList", { name: "spare", entries: [{ prefix }] }], ...others])).tree();
    return isInert(undefined, await tree("10.0.0.0/8"), await tree("192.0.2.0/24"));
  };
  expect(await edited()).toBe(true);
  expect(await edited(["RoutingPolicy", policy])).toBe(false);
});
