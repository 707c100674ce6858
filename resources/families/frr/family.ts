/** The routing of FRR. Its nodes are the line patterns of the built-in profile, which a user's profile may extend. */
import { z } from "zod";
import type { ModelFamily } from "../../family.ts";
import { peerDocuments } from "../../mapping/peer-documents.ts";
import { BLOCKS } from "./instances.ts";
import { dynamicPeerCapability } from "./kinds/bgp-dynamic-peer.ts";
import { groupCapability } from "./kinds/bgp-group.ts";
import { asPathListCapability, communityListCapability } from "./kinds/bgp-lists.ts";
import { peerCapability } from "./kinds/bgp-peer.ts";
import { bgpCapability } from "./kinds/bgp.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { routeCapability } from "./kinds/static-route.ts";
import { SESSION_LINES } from "./neighbor.ts";

/** Without one of them, the router would seem to have no objects of a kind. */
const PATTERNS = ["frr-version", "router-bgp", "router-bgp-vrf", "route-map", "ip-prefix-list", "ip-route"];

export const frr: ModelFamily = {
  name: "frr",
  version: 1,
  recognises: ({ module }) => module === "tenure-cli",
  fits: (names) => PATTERNS.every((name) => names.has(name)),
  kinds: {
    StaticRoute: routeCapability,
    BGP: bgpCapability,
    PrefixList: prefixListCapability,
    CommunityList: communityListCapability,
    ASPathList: asPathListCapability,
    RoutingPolicy: policyCapability,
    BGPGroup: groupCapability,
    BGPPeer: peerDocuments({
      peers: peerCapability,
      groups: groupCapability,
      vpnNames: BLOCKS,
      statements: SESSION_LINES,
    }),
    BGPDynamicPeer: dynamicPeerCapability,
  },
  filterLists: /^\/(?:[\w-]*(?:access|prefix|community)-list|route-map|pbr-map-seq)$/u,
  configSchema: z.strictObject({}),
};
