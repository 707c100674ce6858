/** OpenConfig names ICMP types and codes by identities. These are the common ones. */
import type { IpVersion } from "../../kinds/fields.ts";

type Types = Readonly<Record<number, readonly [type: string, ...codes: string[]]>>;

const prefixed = (prefix: string, names: string): string[] => names.split(" ").map((name) => `${prefix}_${name}`);

/** By number; the codes count from 0. */
export const ICMP_IDENTITIES: Readonly<Record<IpVersion, Types>> = {
  ipv4: {
    0: ["ECHO_REPLY", "ECHO_REPLY_NONE"],
    3: [
      "DST_UNREACHABLE",
      ...prefixed(
        "DST_UNREACHABLE",
        "NET HOST PROTOCOL PORT CANNOT_FRAGMENT SRC_ROUTE_FAILED DST_NET_UNKNOWN DST_HOST_UNKNOWN SRC_HOST_ISOLATED " +
          "DST_NET_ADMIN_PROHIBITED DST_HOST_ADMIN_PROHIBITED NET_UNREACHABLE_FOR_TOS HOST_UNREACHABLE_FOR_TOS " +
          "ADMIN_PROHIBITED HOST_PRECEDENCE_VIOLATION PRECEDENCE_CUTOFF",
      ),
    ],
    5: ["REDIRECT", ...prefixed("REDIRECT", "NETWORK HOST TOS_NETWORK TOS_HOST")],
    8: ["ECHO", "ECHO_NO_CODE"],
    9: ["ROUTER_ADVERTISEMENT", "ROUTER_ADVERTISEMENT_NORMAL"],
    10: ["ROUTER_SOLICITATION", "ROUTER_SELECTION_NO_CODE"],
    11: ["TIME_EXCEEDED", ...prefixed("TIME_EXCEEDED", "IN_TRANSIT FRAGMENT_REASSEMBLY_IN_TRANSIT")],
    12: ["PARAM_PROBLEM", ...prefixed("PARAM_PROBLEM", "POINTER_INDICATES_ERR MISSING_REQ_OPTION BAD_LENGTH")],
    13: ["TIMESTAMP", "TIMESTAMP_NO_CODE"],
    14: ["TIMESTAMP_REPLY", "TIMESTAMP_REPLY_NO_CODE"],
    30: ["TRACEROUTE"],
  },
  ipv6: {
    1: [
      "DESTINATION_UNREACHABLE",
      ...prefixed(
        "DST_UNREACHABLE",
        "NO_ROUTE_TO_DST DST_ADMIN_PROHIBITED BEYOND_SCOPE_OF_SRC ADDR PORT SRC_ADDR_FAILED_POLICY REJECT_ROUTE_TO_DST",
      ),
    ],
    2: ["PACKET_TOO_BIG", "PACKET_TOO_BIG_NO_CODE"],
    3: ["TIME_EXCEEDED", ...prefixed("TIME_EXCEEDED", "HOP_LIMIT FRAGMENT_REASSEMBLY")],
    4: [
      "PARAMETER_PROBLEM",
      ...prefixed("PARAM_PROBLEM", "ERR_HDR_FIELD UNRECOGNIZED_NET_HDR_TYPE UNRECOGNIZED_IPV6_OPT"),
    ],
    ...Object.fromEntries(
      [
        ...["ECHO_REQUEST", "ECHO_REPLY", ...prefixed("MULTICAST_LISTENER", "QUERY REPORT DONE")],
        ...["ROUTER", "NEIGHBOR"].flatMap((sender) => prefixed(sender, "SOLICITATION ADVERTISEMENT")),
        "REDIRECT",
      ].map((type, index) => [128 + index, [type, `${type}_NO_CODE`] as const]),
    ),
    143: ["VERSION2_MULTICAST_LISTENER"],
  },
};
