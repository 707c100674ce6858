/** Routers with one link and one BGP session. The modules are ours: they have only OpenConfig's names and paths. */
import type { YangSource } from "../../../model/yang/compile-yang.ts";

const BODIES = {
  "openconfig-interfaces": `container interfaces { list interface { key name; leaf name { type string; }
    container config { leaf name { type string; } leaf type { type string; } leaf enabled { type boolean; } leaf description { type string; } }
    container state { config false; leaf oper-status { type enumeration { enum UP; enum DOWN; } }
      leaf in-errors { type uint64; } leaf power { type decimal64 { fraction-digits 2; } } }
    container subinterfaces { list subinterface { key index; leaf index { type uint32; }
      container state { config false; leaf oper-status { type string; } }
      container ipv4 { container addresses { list address { key ip; leaf ip { type string; } } } } } } } }`,
  "openconfig-network-instance": `identity protocol; identity BGP { base protocol; }
    container network-instances { list network-instance { key name; leaf name { type string; }
      container state { config false; leaf type { type string; } }
      container protocols { list protocol { key "identifier name"; container config { leaf enabled { type boolean; } }
        leaf identifier { type identityref { base protocol; } } leaf name { type string; }
        container bgp { container global { container config { leaf as { type uint32; } } }
          container neighbors { list neighbor { key neighbor-address; leaf neighbor-address { type string; }
            container config { leaf enabled { type boolean; } leaf peer-as { type uint32; } }
            container timers { container state { config false; leaf negotiated-hold-time { type uint16; } } }
            container state { config false; leaf session-state { type string; } leaf auth-password { type string; } } } } } } } } }`,
};

export const ROUTER_MODULES: readonly YangSource[] = Object.entries(BODIES).map(([name, body]) => ({
  name: `${name}.yang`,
  text: `module ${name} { yang-version 1.1; namespace "urn:test:${name}"; prefix p; revision 2026-01-01; ${body} }`,
}));

export const PORT = "/interfaces/interface[name='eth0']";
export const BGP =
  "/network-instances/network-instance[name='default']/protocols/protocol[identifier='BGP'][name='BGP']/bgp";

export function portXml(content: string): string {
  return `<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name>${content}</interface></interfaces>`;
}

export function bgpXml(content: string): string {
  return `<network-instances xmlns="urn:test:openconfig-network-instance"><network-instance><name>default</name><protocols>
    <protocol><identifier>BGP</identifier><name>BGP</name><bgp>${content}</bgp></protocol></protocols></network-instance></network-instances>`;
}

export function neighborXml(peer: number, content: string): string {
  return `<neighbors><neighbor><neighbor-address>192.0.2.${String(peer)}</neighbor-address>${content}</neighbor></neighbors>`;
}

/** Router N has address 192.0.2.N and AS N. */
export function routerXml(own: number, peer: number): string {
  const address = `<ipv4><addresses><address><ip>192.0.2.${String(own)}</ip></address></addresses></ipv4>`;
  return (
    portXml(`<subinterfaces><subinterface><index>0</index>${address}</subinterface></subinterfaces>`) +
    bgpXml(
      `<global><config><as>${String(own)}</as></config></global>${neighborXml(peer, `<config><peer-as>${String(peer)}</peer-as></config>`)}`,
    )
  );
}
