/** Profiles of NETCONF servers: how to validate, what is secret, what has to be survived. */
import { noQuirks } from "../../plan/device/device-quirks.ts";
import { MARKED_SECRETS } from "../../plan/device/secret-rule.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";

/** A server that does what RFC 6241 says. */
const generic: DeviceProfile = {
  name: "netconf-generic",
  announces: [],
  validation: "validate",
  startup: "none",
  managementPaths: [],
  userLeafs: [
    "/ietf-system:system/ietf-system:authentication/ietf-system:user/ietf-system:name",
    "/ietf-netconf-acm:nacm/ietf-netconf-acm:groups/ietf-netconf-acm:group/ietf-netconf-acm:user-name",
    "/openconfig-system:system/openconfig-system:aaa/openconfig-system:authentication/openconfig-system:users/openconfig-system:user/openconfig-system:username",
  ],
  unknownNodes: "error",
  lineFeedAfterHello: "refuse",
  quirks: {
    ...noQuirks,
    secrets: [MARKED_SECRETS, { extension: "ietf-netconf-acm:default-deny-all", returned: "stable" }],
  },
};

/**
 * netconfd 2.x (yuma123): after edit and `<validate>` its commit answers ok and commits nothing; the test option in the
 * edit works. The read-back decides in any case.
 */
const yuma: DeviceProfile = {
  ...generic,
  name: "yuma-netconfd",
  announces: ["module=yuma", "http://netconfcentral.org/ns/yuma"],
  validation: "test-then-set",
  unknownNodes: "warn",
};

export const netconfProfiles = [generic, yuma] as const;
