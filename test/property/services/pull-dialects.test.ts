/** The seeded property of the pull on each writable CLI dialect. */
import { describe } from "vitest";
import { cliModel } from "../../support/cli/dialects.ts";
import { familyPullLaw, pullLaw } from "../../support/pull/pull-law.ts";
import { CLI_SETS } from "../../support/resources/ci-sets.ts";
import { ResourceLab } from "../../support/resources/lab.ts";

const ROUTER = `hostname r1
ip route 198.51.100.0/24 192.0.2.9
interface eth0
 description core
 ip address 192.0.2.1/24
exit
ip prefix-list own seq 5 permit 198.51.100.0/24
route-map out permit 10
 match ip address prefix-list own
exit
router bgp 64500
 neighbor 192.0.2.2 remote-as 64501
 neighbor 192.0.2.2 description transit
 address-family ipv4 unicast
  neighbor 192.0.2.2 route-map out out
 exit-address-family
exit
`;

describe.for(CLI_SETS)("$title", familyPullLaw);

describe("frr", () => {
  pullLaw({}, async () => {
    const model = await cliModel("frr");
    const lab = new ResourceLab(model.schema);
    lab.profile = model.profile;
    lab.load(model.read(ROUTER));
    return lab;
  });
});
