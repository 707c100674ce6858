/** Several releases of each model family. Paths are relative to TENURE_VENDOR_DIR. */
import { families } from "../../simulator/families/families.ts";
import type { FamilyCase } from "../support/resources/family-suite.ts";
import { RESOURCE_MODULES } from "../support/resources/module-set.ts";
import { OPENCONFIG_SETS } from "./openconfig-sets.ts";
import { ietfModules } from "./vendor-devices.ts";

function release(title: string, family: FamilyCase["family"], paths: readonly string[]): FamilyCase {
  return { title, family, paths, implement: RESOURCE_MODULES[family] };
}

function junos(title: string, base: string, platform: string): FamilyCase {
  const paths = ["common", `${platform}/conf`].map((folder) => `Juniper/yang/${base}/${folder}`);
  return release(`Junos ${title}`, "junos", [...paths, ...ietfModules]);
}

function srlinux(version: string): FamilyCase {
  const moduleFaults = [families["nokia-srlinux"].dialectMusts];
  const paths = [`nokia/srlinux-yang-models@v${version}`];
  return { ...release(`SR Linux ${version}`, "srlinux", paths), moduleFaults };
}

/** `unordered` has the lists whose order the modules do not store. */
function iosxe(version: string, unordered: readonly string[]): FamilyCase {
  const paths = [`YangModels/yang/vendor/cisco/xe/${version.replaceAll(".", "")}`];
  return { ...release(`IOS-XE ${version}`, "iosxe", paths), lossy: unordered };
}

function eos(version: string): FamilyCase {
  return {
    ...release(`EOS ${version}`, "openconfig", [`aristanetworks/yang/EOS-${version}`, ...ietfModules]),
    implement: OPENCONFIG_SETS.eos.implement,
    // In 4.36, these two also fail for each statement that sets no MED or no community.
    moduleFaults: [families["arista-eos"].dialectMusts, /^\(set-med != 'IGP'|^config\/options$/u],
  };
}

function ietf(title: string, checkout: string): FamilyCase {
  return release(`IETF ${title}`, "ietf", [`${checkout}/standard/ietf/RFC`]);
}

export const RELEASES: readonly FamilyCase[] = [
  junos("QFX 21.4", "21.4/21.4R1", "junos-qfx"),
  junos("QFX 22.4", "22.4/22.4R1", "junos-qfx"),
  junos("QFX 23.4", "23.4/23.4R2/native/conf-and-rpcs", "junos-qfx"),
  junos("MX 23.4", "23.4/23.4R2/native/conf-and-rpcs", "junos"),
  junos("QFX 24.4", "24.4/24.4R1/native/conf-and-rpcs", "junos-qfx"),
  srlinux("23.10.6"),
  srlinux("24.3.3"),
  srlinux("24.7.2"),
  srlinux("25.3.1"),
  iosxe("17.3.1", ["DNS.servers", "DNS.searchDomains"]),
  iosxe("17.9.1", ["DNS.servers", "DNS.searchDomains"]),
  iosxe("26.1.1", ["DNS.searchDomains"]),
  eos("4.30.2F"),
  eos("4.33.1F"),
  eos("4.36.1F"),
  ietf("2020", "YangModels/yang@2020"),
  ietf("2023", "YangModels/yang@2023"),
  ietf("current", "YangModels/yang"),
];
