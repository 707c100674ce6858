/** Our own small modules with OpenConfig's names and paths: interfaces, VRFs, BGP peers and DNS. */
import type { YangSource } from "../../model/yang/compile-yang.ts";

const leafs = (...names: readonly string[]): string => names.map((name) => `leaf ${name} { type string; }`).join(" ");

function list(name: string, keys: readonly string[], config = "", more = ""): string {
  const references = keys.map((key) => `leaf ${key} { type leafref { path "../config/${key}"; } }`).join(" ");
  return `container ${name}${name.endsWith("s") ? "es" : "s"} { list ${name} { key "${keys.join(" ")}"; ${references}
    container config { ${leafs(...keys)} ${config} } ${more} } }`;
}

const ipv4 = `container ipv4 { container config { ${leafs("enabled")} } ${list("address", ["ip"], leafs("prefix-length"))} }`;
const families = list("afi-safi", ["afi-safi-name"], leafs("enabled"));
const bgp = `container bgp { container global { container config { ${leafs("as")} } ${families} }
  ${list("neighbor", ["neighbor-address"], leafs("peer-as", "enabled", "description", "auth-password"), families)} }`;
const mtu = 'leaf mtu { type uint16 { range "68..9216"; } }';

const BODIES = {
  "openconfig-interfaces": list(
    "interface",
    ["name"],
    leafs("type", "description", "enabled") + mtu,
    list("subinterface", ["index"], "", ipv4),
  ),
  "openconfig-network-instance": list(
    "network-instance",
    ["name"],
    leafs("type"),
    list("interface", ["id"], leafs("interface", "subinterface")) + list("protocol", ["identifier", "name"], "", bgp),
  ),
  "openconfig-system": `container system { container dns { ${list("server", ["address"], "", "ordered-by user;")} } }`,
};

export const SMALL_MODULES: readonly YangSource[] = Object.entries(BODIES).map(([name, body]) => ({
  name: `${name}.yang`,
  text: `module ${name} { yang-version 1.1; namespace "urn:test:${name}"; prefix p; revision 2026-01-01; ${body} }`,
}));
