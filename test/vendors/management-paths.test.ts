/** The management paths of the built-in profiles, on published modules. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { nodePatternOf } from "../../plan/device/profile/node-patterns.ts";
import { YANG_MANAGEMENT_PATHS, expectGuarded } from "../support/management-paths.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { compileSet } from "../support/resources/module-set.ts";
import { vendorPath } from "./recordings.ts";
import { ietfModules } from "./vendor-devices.ts";

const CISCO = "YangModels/yang/vendor/cisco";
const JUNOS = "Juniper/junos-terraform/examples/yang/18.2/18.2R3";

/** A name, the management paths that it must have, and its folders. */
type ModuleSet = readonly [string, RegExp, readonly string[]];

const PEER_SETS: readonly ModuleSet[] = [
  ["IOS-XE", /^\/Cisco-IOS-XE-/u, ["ios-xe", "ietf"]],
  ["OpenConfig", /^\/openconfig-(?!.*grpc-servers)/u, ["openconfig", "ietf"]],
];
const VENDOR_SETS: readonly ModuleSet[] = [
  ["IOS-XE 17.15", /^\/Cisco-IOS-XE-/u, [`${CISCO}/xe/17151`]],
  ["IOS-XR 7.11.2", /^\/Cisco-IOS-XR-|grpc-servers$/u, [`${CISCO}/xr/7112`]],
  ["NX-OS 9.2.4", /^\/Cisco-NX-OS-/u, [`${CISCO}/nx/9.2-4`]],
  ["Junos 18.2 QFX", /^\/junos-qfx-/u, [`${JUNOS}/common`, `${JUNOS}/junos-qfx`, ...ietfModules]],
  ["Junos 18.2 SRX", /^\/junos-es-/u, [`${JUNOS}/common`, `${JUNOS}/junos-es`, ...ietfModules]],
  ["SR OS 20.7", /^\/nokia-conf:/u, ["nokia/7x50_YangModels/latest_sros_20.7"]],
  ["SR Linux 23.3", /^\/srl_nokia-.*gnmi-server/u, ["nokia/srlinux-yang-models@v23.3.1"]],
  ["SR Linux 24.10", /^\/srl_nokia-(?!.*gnmi-server)/u, ["nokia/srlinux-yang-models@v24.10.1"]],
  ["VRP 8.22", /^\/huawei-/u, ["Huawei/yang/network-router/8.22.0/ne40e-x8x16"]],
  ["the IETF", /^\/ietf-keystore:/u, ["YangModels/yang/standard/ietf/RFC"]],
];
/** No set has their modules. Only `test/unit/plan/safety-settings.test.ts` checks them, on generated ones. */
const WITHOUT_MODULES = /^\/(?:ietf-(?:net|rest)conf-server|clixon-restconf|junos-(?:ex-|nfx-)?conf-root):/u;

async function expectAllGuarded(selector: RegExp, folders: readonly string[]): Promise<void> {
  const paths = YANG_MANAGEMENT_PATHS.filter((path) => selector.test(path));
  expect(paths).not.toEqual([]);
  const modules = paths.flatMap(nodePatternOf).map(({ module }) => module);
  // In old releases, `aaa` has only the children that this module adds.
  modules.push("Cisco-IOS-XE-aaa");
  const schema = await compileSet({ paths: folders, implement: new RegExp(`^(?:${modules.join("|")})$`, "u") });
  for (const path of paths) expectGuarded(schema, path);
}

test("each management path is assigned to a set of modules", () => {
  const selectors = [WITHOUT_MODULES, ...[...PEER_SETS, ...VENDOR_SETS].map(([, selector]) => selector)];
  expect(YANG_MANAGEMENT_PATHS.filter((path) => !selectors.some((each) => each.test(path)))).toEqual([]);
});

const missing = existsSync(peerPath("yang-sets", "pyang")) ? undefined : "run scripts/install-peers yang-sets";
describePeer("management paths", missing, () => {
  test.for(PEER_SETS)("guard the modules of %s", async ([, selector, names]) => {
    const folders = names.map((name) => peerPath("yang-sets", name));
    await expectAllGuarded(selector, folders);
  });
});

test.for(VENDOR_SETS)("management paths guard the modules of %s", async ([, selector, names], { skip }) => {
  const folders = names.map((name) => vendorPath(name));
  skip(!folders.every((each) => existsSync(each)), "its modules are not in TENURE_VENDOR_DIR");
  await expectAllGuarded(selector, folders);
});
