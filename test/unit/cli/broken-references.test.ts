/** The statements that the broken references of a plan need. */
import { expect, test } from "vitest";
import { brokenReferences, unstatedBreaks } from "../../../plan/state/broken-references.ts";
import { isStatement } from "../../../plan/state/stated-losses.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";

const frr = await cliModel("frr");
const LIST = "ip prefix-list OWN seq 5 permit 10.0.0.0/8\n";
const CONFIG = `${LIST}route-map OUT permit 10
 match ip address prefix-list OWN
router bgp 64500
 neighbor 192.0.2.1 remote-as 64501
 address-family ipv4 unicast
  neighbor 192.0.2.1 route-map OUT out
`;

test.for([
  ["route-map-TYPO", CONFIG.replace("OUT out", "TYPO out")],
  ["ip-prefix-list-OWN", CONFIG.replace(LIST, "")],
])("the statement %s is needed, for all devices or for one", ([statement, after]) => {
  const breaks = brokenReferences(changeReader(frr.profile)(frr.read(CONFIG), frr.read(after)).effects);
  const devices = ["r1", "r2"].map((name) => ({ name, breaks }));
  expect(isStatement(statement)).toBe(true);
  expect(unstatedBreaks(devices)).toEqual([{ problem: expect.stringMatching(/^r1, r2: /u), statements: [statement] }]);
  expect(unstatedBreaks(devices, [`r1:${statement}`])).toMatchObject([{ problem: expect.stringMatching(/^r2: /u) }]);
  expect(unstatedBreaks(devices, [statement])).toEqual([]);
});
