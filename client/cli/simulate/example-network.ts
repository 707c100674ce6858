/** The devices of `tenure simulate --devices`: sites of two routers and four switches. */
import { join } from "node:path";
import { packageRoot } from "../../../runtime/package-root.ts";
import { LAB_USER, type LabDevice } from "./lab-folder.ts";

export const MAX_DEVICES = 240;

const SITES = ["ams", "fra", "lon", "par"];
const MEMBERS = ["sw1", "sw2", "pe1", "pe2", "sw3", "sw4"];
const VLANS = { 10: "office", 20: "voice", 30: "printers" };
const AS_NUMBER = 64_500;

/** Elements by name; an array repeats one. No value here needs escaping. */
interface Elements {
  readonly [name: string]: Content | Content[];
}
type Content = string | number | boolean | Elements;

/** A device does not depend on `count`, so a lab can grow. */
export function exampleNetwork(count: number): readonly LabDevice[] {
  return Array.from({ length: count }, (_, index) => {
    const siteNumber = Math.floor(index / MEMBERS.length) + 1;
    const site = SITES[siteNumber - 1] ?? `site${siteNumber}`;
    const member = MEMBERS[index % MEMBERS.length] ?? "";
    const [name, number, isSwitch] = [`${site}-${member}`, Number(member.slice(2)), member.startsWith("sw")];
    return {
      name,
      labels: { site, role: isSwitch ? "access" : "edge" },
      settings: { modules: [join(packageRoot, "examples", "lab", "yang")] },
      configXml: system(name) + (isSwitch ? accessSwitch(number) : router(site, siteNumber, number)),
    };
  });
}

function system(hostname: string): string {
  const server = ["192.0.2.123", "192.0.2.124"].map((address) => entry({ address }));
  const selectors = { selector: entry({ facility: "ALL", severity: "WARNING" }) };
  const user = entry({ username: LAB_USER }, { role: "SYSTEM_ROLE_ADMIN" });
  return root("system", "system", {
    config: { hostname },
    aaa: { authentication: { users: { user } } },
    ntp: { config: { enabled: true }, servers: { server } },
    logging: { "remote-servers": { "remote-server": entry({ host: "192.0.2.14" }, {}, { selectors }) } },
  });
}

function accessSwitch(floor: number): string {
  const switched = (config: Elements): Elements => ({ ethernet: { "switched-vlan": { config } } });
  const access = (vlan: number): Elements => switched({ "interface-mode": "ACCESS", "access-vlan": vlan });
  const ports = [
    port(1, { description: "uplink" }, switched({ "interface-mode": "TRUNK", "trunk-vlans": Object.keys(VLANS) })),
    port(2, { description: `desks on floor ${floor}` }, access(10)),
    port(3, { description: `printer on floor ${floor}` }, access(30)),
    port(4, { description: "unused", enabled: false }),
  ];
  const vlan = Object.entries(VLANS).map(([id, name]) => entry({ "vlan-id": id }, { name }));
  return (
    root("interfaces", "interfaces", { interface: [...ports, managementPort()] }) + root("vlan", "vlans", { vlan })
  );
}

function router(site: string, siteNumber: number, number: number): string {
  const other = 3 - number;
  const ip = (subnet: number, host: number): string => `10.${siteNumber}.${subnet}.${host}`;
  const ports = [
    port(1, { description: `to ${site}-pe${other}` }, routed(ip(0, number), 30)),
    port(2, { description: "office" }, routed(ip(10, number), 24)),
  ];
  const families = { "afi-safis": { "afi-safi": entry({ "afi-safi-name": "IPV4_UNICAST" }, { enabled: true }) } };
  const neighbor = entry(
    { "neighbor-address": ip(0, other) },
    { "peer-as": AS_NUMBER, description: `${site}-pe${other}` },
    families,
  );
  const bgp = {
    global: { config: { as: AS_NUMBER, "router-id": ip(0, number) }, ...families },
    neighbors: { neighbor },
  };
  const protocol = entry({ identifier: "BGP", name: "BGP" }, {}, { bgp });
  const instance = entry({ name: "DEFAULT" }, { type: "DEFAULT_INSTANCE" }, { protocols: { protocol } });
  return (
    root("interfaces", "interfaces", { interface: [...ports, managementPort()] }) +
    root("network-instance", "network-instances", { "network-instance": instance })
  );
}

/** It has the address at which the simulator listens, so Tenure finds its management access as on a real device. */
function managementPort(): Elements {
  return entry({ name: "Management1" }, { type: "ethernetCsmacd", enabled: true }, routed("127.0.0.1", 8));
}

function routed(ip: string, length: number): Elements {
  const address = entry({ ip }, { "prefix-length": length });
  return { subinterfaces: { subinterface: entry({ index: 0 }, {}, { ipv4: { addresses: { address } } }) } };
}

function port(number: number, config: Elements, rest?: Elements): Elements {
  return entry({ name: `Ethernet${number}` }, { type: "ethernetCsmacd", enabled: true, ...config }, rest);
}

/** OpenConfig repeats the keys in `config`. */
function entry(keys: Elements, config?: Elements, rest?: Elements): Elements {
  return { ...keys, config: { ...keys, ...config }, ...rest };
}

function root(module: string, name: string, content: Elements): string {
  return `<${name} xmlns="urn:tenure:lab:openconfig-${module}">${xml(content)}</${name}>\n`;
}

function xml(content: Content): string {
  if (typeof content !== "object") return String(content);
  return Object.entries(content)
    .flatMap(([name, value]) => [value].flat().map((each) => `<${name}>${xml(each)}</${name}>`))
    .join("");
}
