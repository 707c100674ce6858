/** Stands in for the family of a device that has none. It has no kinds: a Native resource needs only a schema or a dialect. */
import { z } from "zod";
import type { ModelFamily } from "../../family.ts";

const IOS_XR_BGP = "bgp/instance/instance-as/four-byte-as";
const IOS_XR_UNIFIED_BGP = "router/bgp/as";

export const generic: ModelFamily = {
  name: "generic",
  version: 1,
  recognises: () => true,
  kinds: {},
  objectLists: [
    `${IOS_XR_BGP}/default-vrf/bgp-entity/neighbors/neighbor`,
    `${IOS_XR_BGP}/default-vrf/bgp-entity/neighbor-groups/neighbor-group`,
    `${IOS_XR_BGP}/vrfs/vrf`,
    `${IOS_XR_UNIFIED_BGP}/neighbors/neighbor`,
    `${IOS_XR_UNIFIED_BGP}/neighbor-groups/neighbor-group`,
    `${IOS_XR_UNIFIED_BGP}/vrfs/vrf`,
    // SR OS. The names of services and filters are often numbers.
    ...["interface", "bgp/group", "bgp/neighbor"].map((list) => `configure/router/${list}`),
    ...["customer", "epipe", "ies", "sdp", "vpls", "vprn"].map((list) => `configure/service/${list}`),
    ...["ip-filter", "ipv6-filter", "mac-filter"].map((list) => `configure/filter/${list}`),
  ],
  // Any model, by the name of the list or of its container.
  filterLists:
    /(?:(?:filter|acl|policy|community|as-path|(?:access|prefix)-list)(?:-(?:list|set|group|statement|definition|seq))?|prefix-set|(?:route|policy|class)-map|-lists?\/(?:standard|extended|expanded|prefixes))$/u,
  configSchema: z.strictObject({}),
};
