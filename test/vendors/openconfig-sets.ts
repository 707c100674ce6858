/** Vendors' OpenConfig modules with their deviations. Paths are relative to TENURE_VENDOR_DIR. */
import { type ModuleSet, RESOURCE_MODULES } from "../support/resources/module-set.ts";
import { ietfModules } from "./vendor-devices.ts";

const DEVIATED =
  "interfaces|if-(?:ip|ethernet|aggregate)|vlan|network-instance|routing-policy|bgp-policy|acl|lacp|lldp|system";
const cisco = new RegExp(
  `${RESOURCE_MODULES.openconfig.source}|^cisco-(?:xr|nx)-openconfig-(?:${DEVIATED})-deviations$`,
  "u",
);

export const OPENCONFIG_SETS = {
  public: {
    paths: ["openconfig/public/release", "openconfig/public/third_party"],
    implement: RESOURCE_MODULES.openconfig,
  },
  eos: { paths: ["aristanetworks/yang/EOS-4.33.1F", ...ietfModules], implement: /^(?:openconfig|arista|iana)-/u },
  iosxr: { paths: ["YangModels/yang/vendor/cisco/xr/2441"], implement: cisco },
  nxos: { paths: ["YangModels/yang/vendor/cisco/nx/10.5-3"], implement: cisco },
} satisfies Record<string, ModuleSet>;
