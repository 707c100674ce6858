/** The real inputs of each family. Paths are relative to TENURE_VENDOR_DIR; docs/development/simulator.md names their sources. */
import { type FamilyName, families } from "../../simulator/families/families.ts";
import type { SimulatorOptions } from "../../simulator/simulator.ts";
import { SAMPLE_SECRET, samples } from "../support/families/samples.ts";

export interface VendorDevice {
  readonly title: string;
  readonly family: FamilyName;
  /** Default: netconf. */
  readonly provider?: "gnmi" | "restconf";
  readonly modules: readonly string[];
  readonly hello: string;
  /** What the recorded hello lists completely. Of the rest, everything in `modules` is enabled. */
  readonly helloLists: "modules-and-features" | "modules" | "nothing";
  readonly configuration: { readonly file: string } | { readonly xml: string };
  /** How many data nodes an import manages; a lower number means that configuration became unmanaged. */
  readonly items: number;
  /** How many passwords and keys the configuration has. */
  readonly secrets: number;
  /** Path of an interface description that is not set. */
  readonly description: string;
  /** The device serves no module texts, so `device add` needs `--yang`. */
  readonly needsYang?: true;
  /** The only recorded interface is the management port, and the device has no automatic rollback. */
  readonly needsManagementOption?: true;
  /** The protocol has no way to save. */
  readonly notSaved?: true;
  readonly simulator?: Partial<SimulatorOptions>;
}

const cisco = "YangModels/yang/vendor/cisco";
const scrapligo = "scrapli/scrapligo@v1.3.3/driver/netconf/test-fixtures";
const libscrapli = "scrapli/libscrapli/src/tests/functional/golden/netconf/driver-netconf";
const junos = "Juniper/yang/24.4/24.4R1/native/conf-and-rpcs";
/** Devices serve these, but Juniper's and Arista's folders lack them. */
export const ietfModules = [
  "iana-if-type@2014-05-08",
  "ietf-inet-types@2013-07-15",
  "ietf-interfaces@2018-02-20",
  "ietf-netconf@2011-06-01",
  "ietf-yang-metadata@2016-08-05",
  "ietf-yang-types@2013-07-15",
].map((name) => `YangModels/yang/standard/ietf/RFC/${name}.yang`);
export const junosQfxModules = [`${junos}/common`, `${junos}/junos-qfx/conf`, ...ietfModules];
const junos18 = "Juniper/junos-terraform/examples/yang/18.2/18.2R3";
const vrp = "Huawei/yang/network-router/8.22.0/ne40e-x8x16";

function scrapligoReply(platform: string): { readonly file: string } {
  return { file: `${scrapligo}/golden/functional-getconfig-simple-${platform}-standard-out.txt` };
}

const iosxe: VendorDevice = {
  title: "IOS-XE 16.12",
  family: "cisco-iosxe",
  items: 126,
  modules: [`${cisco}/xe/16121`],
  hello: `${cisco}/xe/16121/capability-csr1k.xml`,
  helloLists: "modules-and-features",
  configuration: scrapligoReply("cisco_iosxe"),
  secrets: 4,
  description: samples["cisco-iosxe"].description,
  simulator: {
    offer: { candidate: "offered" },
    mirrors: [
      [
        samples["cisco-iosxe"].description,
        "/ietf-interfaces:interfaces/interface[name='GigabitEthernet2']/description",
        "/openconfig-interfaces:interfaces/interface[name='GigabitEthernet2']/config/description",
      ],
    ],
  },
};

const srlinux: VendorDevice = {
  title: "SR Linux 24.10",
  family: "nokia-srlinux",
  items: 33355,
  modules: ["nokia/srlinux-yang-models@v24.10.1"],
  hello: `${libscrapli}-open-nokia-srlinux-capabilities.yaml`,
  helloLists: "modules",
  configuration: { file: `${libscrapli}-get-config-nokia-srlinux-bin` },
  secrets: 1,
  description: "/srl_nokia-interfaces:interface[name='mgmt0']/description",
};

export const vendorDevices: readonly VendorDevice[] = [
  iosxe,
  {
    title: "IOS-XR 6.5.3",
    family: "cisco-iosxr",
    items: 61,
    modules: [`${cisco}/xr/653`],
    hello: `${cisco}/xr/653/capabilities-xrv9k.xml`,
    helloLists: "modules-and-features",
    configuration: scrapligoReply("cisco_iosxr"),
    secrets: 2,
    description: samples["cisco-iosxr"].description,
  },
  {
    title: "NX-OS 9.2.4",
    family: "cisco-nxos",
    items: 11388,
    modules: [`${cisco}/nx/9.2-4`],
    hello: `${cisco}/nx/9.2-4/netconf-capabilities.xml`,
    helloLists: "modules-and-features",
    configuration: scrapligoReply("cisco_nxos"),
    secrets: 0,
    description: samples["cisco-nxos"].description,
    needsYang: true,
    simulator: { offer: { withDefaults: { basicMode: "report-all", alsoSupported: [], capability: "none" } } },
  },
  {
    title: "Junos 24.4 QFX",
    family: "juniper-junos-default",
    items: 287,
    modules: junosQfxModules,
    hello: `${scrapligo}/junos-getoperational-components-fail.txt`,
    helloLists: "nothing",
    configuration: { file: "Juniper/junos-terraform/examples/evpn-vxlan-dc/dc1/dc1-leaf1.xml" },
    secrets: 2,
    description:
      "/junos-qfx-conf-root:configuration/junos-qfx-conf-interfaces:interfaces/interface[name='xe-0/0/2']/description",
  },
  {
    title: "Junos 17.3 rfc-compliant",
    family: "juniper-junos",
    items: 76,
    modules: [`${junos18}/common`, `${junos18}/junos-es`, ...ietfModules],
    hello: `${scrapligo}/junos-getoperational-components-fail.txt`,
    helloLists: "nothing",
    configuration: scrapligoReply("juniper_junos"),
    secrets: 3,
    description:
      "/junos-es-conf-root:configuration/junos-es-conf-interfaces:interfaces/interface[name='fxp0']/description",
    simulator: {
      offer: {
        dialect: {
          ...families["juniper-junos"].offer.dialect,
          configNamespace: "http://yang.juniper.net/yang/1.1/jc/configuration/junos-es/17.3R2.10",
        },
      },
    },
  },
  {
    title: "EOS 4.33.1",
    family: "arista-eos",
    items: 1090,
    needsManagementOption: true,
    modules: ["aristanetworks/yang/EOS-4.33.1F", ...ietfModules],
    hello: `${libscrapli}-open-arista-eos-capabilities.yaml`,
    helloLists: "modules",
    configuration: { file: `${libscrapli}-get-config-arista-eos-bin` },
    secrets: 2,
    description: "/openconfig-interfaces:interfaces/interface[name='Management0']/config/description",
  },
  {
    title: "SR OS 20.7",
    family: "nokia-sros",
    items: 227,
    modules: ["nokia/7x50_YangModels/latest_sros_20.7"],
    hello: "h4ndzdatm0ld/nornir_netconf/tests/unit/test_helpers_unit.py",
    helloLists: "nothing",
    configuration: {
      file: "napalm-automation-community/napalm-sros/test/unit/mocked_data/test_get_config/normal/get_config_running.xml",
    },
    secrets: 2,
    description: samples["nokia-sros"].description,
  },
  srlinux,
  {
    title: "VRP 8.22 NE40E",
    family: "huawei-vrp",
    items: 6,
    modules: [vrp],
    hello: `${vrp}/capabilities.xml`,
    helloLists: "modules-and-features",
    // No VRP configuration is published.
    configuration: {
      xml: `<ifm xmlns="urn:huawei:yang:huawei-ifm"><interfaces><interface>
          <name>GigabitEthernet0/1/0</name><class>main-interface</class><type>GigabitEthernet</type><number>0/1/0</number>
        </interface></interfaces></ifm>
        <aaa xmlns="urn:huawei:yang:huawei-aaa"><lam><users><user>
          <name>operator</name><password-type>irreversible-cipher</password-type><password>${SAMPLE_SECRET}</password>
        </user></users></lam></aaa>`,
    },
    secrets: 1,
    description: "/huawei-ifm:ifm/interfaces/interface[name='GigabitEthernet0/1/0']/description",
  },
  { ...iosxe, provider: "restconf", simulator: { ...iosxe.simulator, restconf: { yangPatch: "advertised-only" } } },
  {
    ...srlinux,
    provider: "gnmi",
    needsYang: true,
    needsManagementOption: true,
    notSaved: true,
    simulator: {
      gnmi: {
        encodings: ["JSON_IETF", "PROTO"],
        origins: ["", "native"],
        modelNames: "with-namespace",
        commitConfirmed: "ignored",
      },
    },
  },
];
