import { expect, test } from "vitest";
import { configuredRouting } from "../../../../analysis/health/configured-routing.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

test.each([
  ["frr", "router bgp 64500 vrf red\n neighbor 192.0.2.2 remote-as 64501", ["bgp"]],
  ["frr", "router bgp 64500\n neighbor LEAF peer-group\n bgp listen range 192.0.2.0/24 peer-group LEAF", ["bgp"]],
  ["frr", "router ospf vrf red\nrouter isis core", ["ospf", "isis"]],
  ["frr", "router ospf6", []],
  ["cisco-ios-cli", "router ospf 1 vrf red\nrouter isis", ["ospf", "isis"]],
  ["arista-eos-cli", "router ospfv3\nrouter isis core", ["isis"]],
])("the routing protocols of %s with %j", async (profile, text, protocols) => {
  const model = await cliModel(profile, profile === "frr" ? ["bgpd", "ospfd", "ospf6d", "isisd"] : []);
  expect(configuredRouting(model, model.read(text))).toEqual({ protocols, mustListSessions: false });
});
