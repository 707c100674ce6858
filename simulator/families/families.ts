/**
 * NETCONF behaviour by device family, from recorded sessions and vendor documents (docs/development/simulator.md). Never derive it
 * from Tenure's profiles: it exists to test them.
 */
import type { Quirk } from "../datastore/quirks.ts";
import type { Dialect } from "../protocols/netconf/dialect.ts";
import { baseNamespace } from "../protocols/netconf/netconf-names.ts";
import type { DeviceOffer } from "../protocols/netconf/offer.ts";

export const familyNames = [
  "cisco-iosxe",
  "cisco-iosxr",
  "cisco-nxos",
  "juniper-junos",
  "juniper-junos-default",
  "arista-eos",
  "nokia-sros",
  "nokia-srlinux",
  "huawei-vrp",
  "netopeer2",
  "clixon",
] as const;
export type FamilyName = (typeof familyNames)[number];

export interface Family {
  /** Differences from `defaultOffer`. */
  readonly offer: Partial<DeviceOffer>;
  readonly quirks: readonly Quirk[];
  /** `must` expressions of the vendor's modules that hold only in the device's own XPath dialect. They are not enforced. */
  readonly dialectMusts?: RegExp;
  /** By module: the features that are off unless the device's settings list the module's features. */
  readonly absentFeatures?: Readonly<Record<string, readonly string[]>>;
}

const prolog = '<?xml version="1.0" encoding="UTF-8"?>\n';
const oldValidate = "urn:ietf:params:netconf:capability:validate:1.0";
const noWithDefaults = { basicMode: "explicit", alsoSupported: [], capability: "none" } as const;

function junos(dialect: Dialect): Family {
  return {
    offer: {
      bases: ["1.0"],
      confirmedCommit: "1.0",
      validate: "1.0",
      rollbackOnError: "none",
      withDefaults: noWithDefaults,
      yangLibrary: "none",
      dialect: {
        capabilities: [
          ...["candidate", "confirmed-commit", "validate"].map(
            (name) => `urn:ietf:params:xml:ns:netconf:capability:${name}:1.0`,
          ),
          `${baseNamespace}?module=ietf-netconf&revision=2011-06-01`,
          "http://xml.juniper.net/netconf/junos/1.0",
          "http://xml.juniper.net/dmi/system/1.0",
        ],
        helloModules: "none",
        monitoringCapability: "namespace",
        lineFeedAfterMarker: true,
        junosInsert: true,
        commitTimeAttribute: {
          namespace: "http://xml.juniper.net/junos/23.2R2/junos",
          prefix: "junos",
          name: "commit-seconds",
        },
        ...dialect,
      },
    },
    quirks: ["candidate-checked-late", "commit-survives-session", "no-running-lock"],
  };
}

export const families: Readonly<Record<FamilyName, Family>> = {
  "cisco-iosxe": {
    offer: {
      candidate: "none",
      writableRunning: "offered",
      confirmedCommit: "none",
      startup: "hidden",
      saveRpc: {
        namespace: "http://cisco.com/yang/cisco-ia",
        name: "save-config",
        result: "Save running-config successful",
      },
      withDefaults: { basicMode: "explicit", alsoSupported: ["report-all-tagged"], capability: "offered" },
      dialect: { prolog, capabilities: [oldValidate, "http://tail-f.com/ns/netconf/actions/1.0"] },
    },
    quirks: ["no-duplicate-filter-entries"],
  },
  "cisco-iosxr": {
    offer: {
      bases: ["1.1"],
      withDefaults: noWithDefaults,
      yangLibrary: "as-module",
      dialect: { prolog, helloModules: "all", monitoringCapability: "both" },
    },
    quirks: ["candidate-checked-late"],
  },
  "cisco-nxos": {
    offer: {
      writableRunning: "offered",
      startup: "hidden",
      saveRpc: {
        namespace: "http://cisco.com/ns/yang/cisco-nx-os-device",
        name: "copy_running_config_src",
        parameter: "startup-config",
      },
      withDefaults: { basicMode: "report-all", alsoSupported: [], capability: "offered" },
      monitoring: "none",
      yangLibrary: "none",
      dialect: { prolog },
    },
    quirks: ["candidate-checked-late"],
  },
  // With `rfc-compliant` and `yang-compliant`, and without them.
  "juniper-junos": junos({ prefix: "nc", schemaDataNamespace: "" }),
  "juniper-junos-default": junos({
    schemaDataNamespace: baseNamespace,
    configNamespace: "http://xml.juniper.net/xnm/1.1/xnm",
    commitResults: true,
  }),
  "arista-eos": {
    // Identities are compared without their prefix, and one default breaks its own rule.
    dialectMusts: /= '(?:IPV4_UNICAST|DEFAULT_INSTANCE|oc-isis-types:IPV6)'|match-set-options/u,
    offer: {
      writableRunning: "offered",
      confirmedCommit: "none",
      validate: "none",
      rollbackOnError: "none",
      startup: "unadvertised",
      withDefaults: noWithDefaults,
      yangLibrary: "none",
      dialect: {
        capabilities: [baseNamespace],
        helloModules: "with-submodules",
        monitoringCapability: "both",
        passwordMethod: "keyboard-interactive",
      },
    },
    quirks: ["learned-entries-in-config"],
  },
  "nokia-sros": {
    offer: {
      startup: "copy-only",
      withDefaults: { basicMode: "explicit", alsoSupported: ["report-all"], capability: "offered" },
      dialect: {
        prolog,
        capabilities: [oldValidate, "urn:nokia.com:sros:ns:yang:sr:major-release-20"],
        monitoringCapability: "namespace",
      },
    },
    quirks: ["candidate-checked-late", "one-lock-at-a-time"],
  },
  "nokia-srlinux": {
    // A switch such as the 7220 IXR-D3.
    absentFeatures: {
      "srl_nokia-features": [
        "bgp-multipath-maximum-paths-limit-128",
        "fpcx",
        "future-0-0",
        "ixr-dnx",
        "platform-7215-a1",
        "platform-7220-d1",
        "platform-imgmt",
        "platform-vsrl",
        "system-fips-mode",
        "trident4",
      ],
    },
    // Identities are compared without their prefix, an absent leaf is unequal to any value, and a false leaf is false.
    dialectMusts:
      /afi-safi-name='|type != ['"]|unnumbered\/admin-state != |current\(\) and|= ?(?:true|false)\(\)|false\(\) = |encapsulate-header != |and \.\.\/lacp\)/u,
    offer: {
      startup: "offered",
      yangLibrary: "1.1",
      withDefaults: { basicMode: "explicit", alsoSupported: [], capability: "offered" },
      dialect: { prolog, capabilities: [oldValidate], helloModules: "all", monitoringCapability: "both" },
    },
    quirks: ["candidate-checked-late"],
  },
  "huawei-vrp": {
    offer: {
      writableRunning: "offered",
      startup: "offered",
      withDefaults: { basicMode: "report-all", alsoSupported: ["report-all-tagged", "trim"], capability: "offered" },
      dialect: {
        prolog,
        helloModules: "all",
        capabilities: ["sync", "exchange", "action", "discard-commit"].map(
          (name) => `http://www.huawei.com/netconf/capability/${name}/1.0`,
        ),
      },
    },
    quirks: ["candidate-checked-late"],
  },
  netopeer2: {
    offer: { writableRunning: "offered", startup: "offered", yangLibrary: "1.1" },
    quirks: [
      "candidate-checked-late",
      "no-implicit-deletes",
      "dirty-candidate-lock-fails",
      "lock-ignores-pending-commit",
    ],
  },
  clixon: {
    offer: {
      startup: "offered",
      rollbackOnError: "none",
      yangLibrary: "1.1",
      dialect: { helloModules: "none", monitoringCapability: "namespace" },
    },
    quirks: [
      "candidate-checked-late",
      "anyone-confirms",
      "insert-replaces-entry",
      "cancel-leaves-candidate",
      "case-switch-in-one-edit-fails",
    ],
  },
};
