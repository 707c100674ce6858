/** Small stand-ins for the native models that have no family. They were written for the tests, with the vendors' names and paths. */

export interface NativePlatform {
  readonly profile: string;
  readonly modules: readonly { readonly name: string; readonly text: string }[];
  /** Has the description `old-name` once, and the secret `hidden-key`. */
  readonly config: string;
  /** The names of the services that discovery gives it, without the device. */
  readonly services: readonly string[];
}

const leafs = (names: string): string => names.replace(/(\S+)/gu, "leaf $1 { type string; }");
const list = (name: string, key: string, body = ""): string => `list ${name} { key ${key}; ${leafs(key)} ${body} }`;
const within = (names: string, body: string): string =>
  names.split("/").reduceRight((inner, name) => `container ${name} { ${inner} }`, body);

function module(name: string, namespace: string, body: string): NativePlatform["modules"][number] {
  return { name: `${name}.yang`, text: `module ${name} { namespace "${namespace}"; prefix p; ${body} }` };
}

const XR = "http://cisco.com/ns/yang/Cisco-IOS-XR-";
const xrNeighbor = list(
  "neighbor",
  "neighbor-address",
  `${leafs("description password")} leaf shutdown { type empty; }`,
);
const xrProcess = list(
  "four-byte-as",
  "as",
  `container default-vrf { ${within("global", leafs("router-id"))} ${within("bgp-entity/neighbors", xrNeighbor)} }
   ${within("vrfs", list("vrf", "vrf-name", leafs("rd")))}`,
);

const iosXr: NativePlatform = {
  profile: "cisco-iosxr",
  modules: [
    module(
      "Cisco-IOS-XR-ipv4-bgp-cfg",
      `${XR}ipv4-bgp-cfg`,
      within("bgp", list("instance", "instance-name", list("instance-as", "as", xrProcess))),
    ),
    module(
      "Cisco-IOS-XR-infra-rsi-cfg",
      `${XR}infra-rsi-cfg`,
      within("vrfs", list("vrf", "vrf-name", leafs("description"))),
    ),
  ],
  config: `<bgp xmlns="${XR}ipv4-bgp-cfg"><instance><instance-name>default</instance-name><instance-as><as>0</as>
      <four-byte-as><as>64500</as><default-vrf><global><router-id>192.0.2.1</router-id></global><bgp-entity><neighbors>
        <neighbor><neighbor-address>192.0.2.2</neighbor-address><description>old-name</description></neighbor>
        <neighbor><neighbor-address>192.0.2.3</neighbor-address><password>hidden-key</password></neighbor>
      </neighbors></bgp-entity></default-vrf><vrfs><vrf><vrf-name>acme</vrf-name><rd>64500:1</rd></vrf></vrfs></four-byte-as>
    </instance-as></instance></bgp>
    <vrfs xmlns="${XR}infra-rsi-cfg"><vrf><vrf-name>acme</vrf-name><description>Acme</description></vrf></vrfs>`,
  services: ["bgp-instance-default", "bgp-neighbor-192-0-2-2", "bgp-neighbor-192-0-2-3", "bgp-vrf-acme", "vrf-acme"],
};

const SR_OS = "urn:nokia.com:sros:ns:yang:sr:conf";
const srOsBgp = within(
  "bgp",
  `${leafs("router-id")} ${list("neighbor", "ip-address", leafs("admin-state authentication-key"))}`,
);

const srOs: NativePlatform = {
  profile: "nokia-sros",
  modules: [
    module(
      "nokia-conf",
      SR_OS,
      within(
        "configure",
        `${within("system", leafs("name location"))} ${within("log", leafs("level"))} ${list("router", "router-name", srOsBgp)}
         ${within("service", list("vprn", "service-name", leafs("description")))}`,
      ),
    ),
  ],
  config: `<configure xmlns="${SR_OS}"><system><location>rack-4</location></system>
    <router><router-name>Base</router-name><bgp><router-id>192.0.2.1</router-id>
      <neighbor><ip-address>192.0.2.2</ip-address><authentication-key>hidden-key</authentication-key></neighbor></bgp></router>
    <service><vprn><service-name>10</service-name><description>old-name</description></vprn>
      <vprn><service-name>20</service-name></vprn></service></configure>`,
  services: ["router-base", "router-base-bgp-neighbor-192-0-2-2", "service-vprn-10", "service-vprn-20", "system"],
};

const NX_OS = "http://cisco.com/ns/yang/cisco-nx-os-device";

const nxOs: NativePlatform = {
  profile: "cisco-nxos",
  modules: [
    module(
      "Cisco-NX-OS-device",
      NX_OS,
      within(
        "System",
        `${within("intf-items/phys-items", list("PhysIf-list", "id", leafs("descr")))}
         ${within("userext-items/user-items", list("User-list", "name", leafs("pwd")))}`,
      ),
    ),
  ],
  config: `<System xmlns="${NX_OS}">
    <intf-items><phys-items><PhysIf-list><id>eth1/1</id><descr>old-name</descr></PhysIf-list></phys-items></intf-items>
    <userext-items><user-items><User-list><name>noc</name><pwd>hidden-key</pwd></User-list></user-items></userext-items></System>`,
  services: ["intf-items-phys-items-physif-list-eth1-1", "userext-items-user-items-user-list-noc"],
};

const VRP = "urn:huawei:yang:huawei-";

const vrp: NativePlatform = {
  profile: "huawei-vrp",
  modules: [
    module("huawei-ifm", `${VRP}ifm`, within("ifm/interfaces", list("interface", "name", leafs("description")))),
    module("huawei-aaa", `${VRP}aaa`, within("aaa/lam/users", list("user", "name", leafs("password")))),
  ],
  config: `<ifm xmlns="${VRP}ifm"><interfaces><interface><name>GE0/1/0</name><description>old-name</description></interface></interfaces></ifm>
    <aaa xmlns="${VRP}aaa"><lam><users><user><name>noc</name><password>hidden-key</password></user></users></lam></aaa>`,
  services: ["aaa-lam", "ifm-interface-ge0-1-0"],
};

export const NATIVE_PLATFORMS = { "IOS-XR": iosXr, "SR OS": srOs, "NX-OS": nxOs, VRP: vrp } as const;
