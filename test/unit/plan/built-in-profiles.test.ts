/** The profiles that ship with Tenure, on small modules that borrow only the vendors' module and type names. */
import { basename } from "node:path";
import { expect, test } from "vitest";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { applyValidationPolicy, withExemptions } from "../../../model/validation/policy.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { profileCatalog } from "../../../plan/device/profile/profile-catalog.ts";
import { readProfileFile } from "../../../plan/device/profile/profile-file.ts";
import { resolveProfiles } from "../../../plan/device/profile/profile-resolution.ts";
import { chooseProfile } from "../../../providers/capability.ts";
import { netconfProfiles } from "../../../providers/netconf/profiles.ts";
import { readBuiltInProfiles } from "../../../runtime/built-in-profiles.ts";

const files = await readBuiltInProfiles();
const { vendors } = profileCatalog(files);
const netconf = vendors.filter(({ provider }) => provider === "netconf").map(({ profile }) => profile);

/** Names of the leafs of `container top` that the profile treats as secrets. */
async function secretsOf(profileName, module, body) {
  const text = `module ${module} { namespace "urn:example:m"; prefix m; ${body} }`;
  const schema = compileYang([{ name: module, text }], { implement: [{ name: module }] }).value;
  const profile = await loadProfile(profileName);
  const leafs = (node) => (node.children ? [...node.children.values()].flatMap(leafs) : [node]);
  return leafs(schema.roots.get(`${module}:top`))
    .filter((leaf) => isSecretLeaf(profile, leaf))
    .map(({ name }) => name);
}

test("each file is named after its profile", () => {
  expect(vendors.map(({ profile }) => profile.name)).toEqual(files.map(({ name }) => basename(name, ".yaml")));
});

test.each([
  ["http://cisco.com/ns/yang/Cisco-IOS-XE-native?module=Cisco-IOS-XE-native", "cisco-iosxe"],
  ["module=Cisco-IOS-XR-um-interface-cfg", "cisco-iosxr"],
  ["http://cisco.com/ns/yang/cisco-nx-os-device?revision=2020-01-01", "cisco-nxos"],
  ["http://xml.juniper.net/netconf/junos/1.0", "juniper-junos"],
  ["http://arista.com/yang/cli?module=arista-cli", "arista-eos"],
  ["urn:nokia.com:sros:ns:yang:sr:major-release-22", "nokia-sros"],
  ["urn:srl_nokia/interfaces", "nokia-srlinux"],
  ["http://www.huawei.com/netconf/capability/exchange/1.0", "huawei-vrp"],
  ["module=sysrepo-monitoring", "netopeer2"],
  ["module=clixon-lib", "clixon"],
  ["module=openconfig-interfaces", "netconf-generic"],
])("%s selects %s", (advertised, name) => {
  expect(chooseProfile({ profiles: netconfProfiles }, netconf, [advertised]).profile.name).toBe(name);
});

test.each([
  ["netconf-generic", "iana-crypt-hash", "crypt-hash"],
  ["netconf-generic", "openconfig-types", "routing-password"],
  ["cisco-iosxr", "Cisco-IOS-XR-types", "Type10-password"],
  ["cisco-nxos", "Cisco-NX-OS-device", "aaa_Passwd"],
  ["juniper-junos", "junos-common-types", "unreadable"],
  ["nokia-sros", "nokia-types-sros", "hashed-leaf"],
  ["nokia-srlinux", "srl_nokia-common", "user-password"],
  ["huawei-vrp", "huawei-pub-type", "password-extend"],
])("case 111, case 126: %s knows %s:%s, also derived and in a union", async (profile, module, type) => {
  const body = `typedef ${type} { type string; } typedef derived { type ${type}; }
    container top { leaf a { type ${type}; } leaf b { type derived; } leaf plain { type string; }
      leaf c { type union { type uint8; type ${type}; } } }`;
  expect(await secretsOf(profile, module, body)).toEqual(["a", "b", "c"]);
});

test("case 111: a leaf rule matches the end of the path, and strings only", async () => {
  const body = `container top { leaf secret { type string; } leaf text { type string; } leaf no-password { type empty; }
    container password { leaf word { type string; } leaf encryption { type uint8; } } }`;
  expect(await secretsOf("cisco-iosxe", "box", body)).toEqual(["secret", "word"]);
  expect(await secretsOf("netconf-generic", "box", body)).toEqual(["secret"]);
});

test("IOS-XE knows both SNMPv3 passwords and the keys of LDP and LISP, but not the name of a key chain", async () => {
  const body = `container top { leaf authpass { type string; } leaf privpass { type string; } leaf key-7 { type string; }
    container password { container fallback { leaf LINE { type string; }
      container key-chain { leaf name { type string; } leaf LINE { type string; } } } } }`;
  expect(await secretsOf("cisco-iosxe", "box", body)).toEqual(["authpass", "privpass", "key-7", "LINE"]);
});

test("Junos knows the key in a local certificate and the communities of a proxy, but not a certificate's file name", async () => {
  const body = `container top { leaf ssh-passphrase { type string; } leaf local-certificate { type string; }
    container certificates { list local { key name; leaf name { type string; } leaf certificate { type string; } } }
    container tls { leaf certificate { type string; } } container version-v2c { leaf snmp-community { type string; } }
    container rmon { container event { leaf community { type string; } } } container then { leaf community { type string; } } }`;
  const secrets = await secretsOf("juniper-junos", "box", body);
  expect(secrets).toEqual(["ssh-passphrase", "certificate", "snmp-community", "community"]);
});

test.each([
  ["snmp", "trap-group", ["name"]],
  ["v3", "snmp-community", ["name"]],
  ["snmp-server", "community-map-list", ["name"]],
  ["copp", "trap-group", []],
])("the names in %s/%s are secrets if they are SNMP communities", async (parent, list, secrets) => {
  const body = `container top { container ${parent} {
    list ${list} { key name; leaf name { type string; } leaf version { type string; } } } }`;
  expect(await secretsOf("juniper-junos", "box", body)).toEqual(secrets);
});

test("every profile knows the key of an OpenConfig HA group", async () => {
  const body = "container top { leaf ha-key { type string; } }";
  expect(await secretsOf("arista-eos", "openconfig-fw-high-availability", body)).toEqual(["ha-key"]);
});

test.each(["cisco-iosxr", "cisco-nxos"])(
  "case 218: %s-openconfig manages OpenConfig and is never chosen automatically",
  async (base) => {
    const profile = await loadProfile(`${base}-openconfig`);
    expect(profile.managedModules).toEqual(["openconfig-*"]);
    const advertised = [...(await loadProfile(base)).announces, "module=openconfig-interfaces"];
    expect(chooseProfile({ profiles: netconfProfiles }, netconf, advertised).profile.name).toBe(base);
  },
);

test("case 112: SR Linux exempts its own must rules and nothing else", async () => {
  const policy = withExemptions(undefined, (await loadProfile("nokia-srlinux")).quirks.exemptions);
  const finding = (code, module) => ({ code, module, severity: "warning", message: "", places: [] });
  const kept = [finding("must-false", "other"), finding("reference-missing", "srl_nokia-lag")];
  expect(applyValidationPolicy(policy, [finding("must-false", "srl_nokia-lag"), ...kept]).findings).toEqual(kept);
});

test("Junos paths hold for each platform's module names", async () => {
  const { managementPaths, quirks } = await loadProfile("juniper-junos");
  expect(managementPaths).toContain("/junos-qfx-conf-root:configuration/junos-qfx-conf-system:system/services/ssh");
  expect(quirks.reserved).toContain("/junos-es-conf-root:configuration/junos-es-conf-root:version");
});

test("a profile of another protocol inherits the data rules, not the NETCONF settings", () => {
  const file = readProfileFile("a.yaml", "kind: device-profile\nname: a\nprovider: other\nextends: nokia-sros\n");
  const [{ profile }] = resolveProfiles([file.value], vendors).value;
  expect(profile.managedModules).toEqual(["nokia-conf"]);
  expect(profile.quirks.secrets).toContainEqual({ typedef: "nokia-*:hashed-leaf", returned: "encoded-once" });
  expect([profile.locks, profile.save, profile.advice]).toEqual([undefined, undefined, undefined]);
});

test("an unknown name lists the built-in profiles", async () => {
  await expect(loadProfile("junos")).rejects.toThrow(/No profile or file named junos.*juniper-junos/);
});

test.each([
  ["a*a", "a", false],
  ["a*a", "aa", true],
  ["*b*b", "ab", false],
  ["a*b*c", "axbxc", true],
  ["a.c", "abc", false],
])("wildcard %s on %s is %s", (pattern, text, matches) => {
  expect(matchesWildcard(pattern, text)).toBe(matches);
});
