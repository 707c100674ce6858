/** The base of every profile: a device that follows the RFCs and uses IETF or OpenConfig models. */
import type { DeviceProfile } from "../device-profile.ts";
import { noQuirks } from "../device-quirks.ts";
import { USUAL_READ_ONLY } from "./cli-exec.ts";
import type { ErrorRule } from "./error-rules.ts";
import { GUESSED_SECRETS, GUESSED_VALUES, MARKED_SECRETS, type SecretRule } from "../secrets/secret-rule.ts";

/** Devices hash or encrypt these values once, when they are written (RFC 7317, section 5). */
const PASSWORD_TYPES = [
  "*:crypt-hash",
  "openconfig-types:routing-password",
  "openconfig-aaa-types:crypt-password-type",
];

/** Secrets that the standard models declare as plain strings. */
const PASSWORD_LEAFS = [
  "openconfig-*:*password",
  "openconfig-*:secret-key",
  "openconfig-*:key-value",
  "openconfig-*:auth-key",
  "openconfig-*:authentication-key",
  "openconfig-*:key-clear-text",
  "openconfig-*:*-psk",
  "openconfig-*:ha-key",
  "ietf-*:cleartext-*",
  "ietf-*:keystring",
  "ietf-*:hexadecimal-string",
  "ietf-*:shared-secret",
];

const STANDARD_SECRETS: readonly SecretRule[] = [
  MARKED_SECRETS,
  ...PASSWORD_TYPES.map((typedef): SecretRule => ({ typedef, returned: "encoded-once" })),
  { extension: "ietf-netconf-acm:default-deny-all", returned: "stable" },
  ...PASSWORD_LEAFS.map((leaf): SecretRule => ({ leaf, returned: "encoded-once" })),
  GUESSED_SECRETS,
];

function schemaPath(module: string, names: string): string {
  return names.replaceAll("/", `/${module}:`);
}

const SSH_USERS = "ssh/ssh-server-parameters/client-authentication/users/user/name";

/** Seen on IOS-XR, whose OpenConfig models may be managed under any profile. */
const JSON_KEYS: ErrorRule = {
  contains: "lexical error: invalid char in json text",
  advice: "set --provider-option keyQuotes=surrounding and plan again",
};

/** Read-only, and without patterns. */
const GENERIC_CLI: Partial<DeviceProfile> = {
  managementPaths: [],
  routingInstances: [],
  userLeafs: [],
  quirks: { ...noQuirks, secrets: [{ extension: "tenure-cli:secret", returned: "stable" }, GUESSED_VALUES] },
  dialect: {
    ordered: true,
    broadSecrets: true,
    ignore: [
      String.raw`^\s*(?:!(?!! \S)|exit(?:-[a-z-]+)?$)|^!|^end$`,
      String.raw`^(?:Building configuration|Current configuration|ntp clock-period |[\w./:-]+[#>] ?(?:sh.*)?$)`,
    ],
    blocks: [{ start: "^banner (?:login|motd)$", end: "EOF" }, { start: String.raw`^banner [a-z-]+(?=\s+\S)` }],
  },
  shell: {
    prompt: String.raw`^[\w<[]\S{0,200}[>#\]]$`,
    setup: ["terminal length 0"],
    loginQuestions: [
      { asks: "^Press any key to continue$", answer: "" },
      { asks: String.raw`\bChange now\? ?\[Y/N\]:$`, answer: "N" },
    ],
    // The timestamps of IOS, IOS-XR and VRP. They also appear before a device's own profile is chosen.
    noise: [
      "^(?:Load for five secs: |Time source is |No time source)",
      String.raw`^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) \w{3} +\d+ \d\d:\d\d:\d\d\.\d+ \S+$`,
      String.raw`^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[\d. +:-]*(?: DST)?$`,
    ],
    version: "show version",
    show: "show running-config",
    readOnly: USUAL_READ_ONLY,
    errors: [
      String.raw`^(?:% ?)?(?:Invalid (?:input|command)|(?:Unknown|Unrecognized|Incomplete|Ambiguous) command|[Ss]yntax error)`,
      String.raw`^(?:% ?)?(?:Error(?:\[\d+\])?:|ERROR:|Command rejected|Failed to commit)|^.{0,20}uthorization (?:failed|denied)`,
    ],
    failures: [
      String.raw`^(?:%|Error:|ERROR:|[Ss]yntax error|[Uu]nknown command|Invalid input|Command authorization failed)`,
      String.raw`^\S+: \S+: (?:command )?not found|^\S.{0,60}: %[A-Z\d_]+-\d-[A-Z\d_]+:`,
      String.raw`^(?:Permission denied|Unrecognized command|Invalid syntax|Command fail\.|command parse error|Unknown action)`,
    ],
  },
};

/** The default profile of a provider, named `PROVIDER-generic`. */
export function standardProfile(provider: string): DeviceProfile {
  return {
    name: `${provider}-generic`,
    announces: [],
    validation: "validate",
    startup: "none",
    facts: {
      state: {
        release: ["/ietf-system:system-state/platform/os-release", "/openconfig-system:system/state/software-version"],
      },
    },
    managementPaths: [
      "/ietf-netconf-server:netconf-server/listen",
      "/ietf-restconf-server:restconf-server/listen",
      "/openconfig-system:system/ssh-server",
      "/openconfig-system:system/grpc-server",
      "/openconfig-system:system/openconfig-system-grpc:grpc-servers",
    ],
    routingInstances: [
      schemaPath("ietf-network-instance", "/network-instances/network-instance"),
      schemaPath("openconfig-network-instance", "/network-instances/network-instance"),
    ],
    userLeafs: [
      schemaPath("ietf-system", "/system/authentication/user/name"),
      schemaPath("ietf-netconf-acm", "/nacm/groups/group/user-name"),
      schemaPath("ietf-netconf-server", `/netconf-server/listen/endpoints/endpoint/${SSH_USERS}`),
      schemaPath("ietf-netconf-server", `/netconf-server/listen/endpoint/${SSH_USERS}`),
      schemaPath("openconfig-system", "/system/aaa/authentication/users/user/username"),
    ],
    unknownNodes: "warn",
    invalidValues: "warn",
    lineFeedAfterHello: "refuse",
    ...(provider === "gnmi" ? { errors: [JSON_KEYS] } : {}),
    quirks: { ...noQuirks, secrets: STANDARD_SECRETS },
    ...(provider === "cli" && GENERIC_CLI),
  };
}
