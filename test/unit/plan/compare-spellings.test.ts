/** One value in two spellings, as devices and people write it: no difference where the type has a canonical form, in keys neither. */
import { expect, it } from "vitest";
import { dataFromXmlText } from "../../../codec/xml/data-from-xml-text.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { operationPath } from "../../../plan/operation.ts";
import { valueOf } from "../../support/results.ts";
import { compiled, yangModule } from "../model/yang-fixture.ts";

const typedefs = (...names: readonly string[]): string =>
  names.map((name) => `typedef ${name} { type string; }`).join(" ");
const schema = compiled([
  yangModule("ietf-inet-types", typedefs("ipv6-address", "ipv6-prefix", "ipv4-prefix")),
  yangModule("ietf-yang-types", typedefs("mac-address")),
  yangModule(
    "m",
    `import ietf-inet-types { prefix inet; } import ietf-yang-types { prefix yang; }
     container c {
       list neighbour { key address; leaf address { type inet:ipv6-address; } leaf note { type string; } }
       leaf-list route { type inet:ipv6-prefix; }
       leaf net { type inet:ipv4-prefix; }
       leaf mac { type yang:mac-address; }
       leaf text { type string; }
       leaf speed { type bits { bit auto-sense-speed; bit disable-nagle; } }
     }`,
  ),
]);

function tree(content: string): DataTree {
  const text = `<c xmlns="urn:t:m">${content}</c>`;
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "test" } as const;
  return valueOf(dataFromXmlText(schema, text, options));
}

function changed(desired: string, observed: string): readonly string[] {
  const { operations } = compare(tree(desired), tree(observed), { defaultsMode: "explicit" });
  return operations.map((each) => `${each.op} ${operationPath(each)}`);
}

const neighbour = (address: string): string => `<neighbour><address>${address}</address></neighbour>`;

it("case 65: a neighbour is the same in the long and in the short form of its address", () => {
  expect(changed(neighbour("2001:db8::1"), neighbour("2001:DB8:0:0:0:0:0:1"))).toEqual([]);
  expect(changed(neighbour("fe80::1%eth0"), neighbour("FE80:0::1%eth0"))).toEqual([]);
  expect(changed(neighbour("fe80::1%eth0"), neighbour("fe80::1%eth1"))).toHaveLength(2);
});

it("case 65: bits of the host and the case of letters make no difference, in plain text they do", () => {
  const here = "<route>2001:db8:1::/33</route><net>10.1.2.3/24</net><mac>AA:BB:CC:00:11:22</mac>";
  const there = "<route>2001:DB8::/33</route><net>10.1.2.0/24</net><mac>aa:bb:cc:00:11:22</mac>";
  expect(changed(here, there)).toEqual([]);
  expect(changed("<text>2001:DB8::1</text>", "<text>2001:db8::1</text>")).toEqual(["replace /m:c/text"]);
});

it("case 66: bits are a set", () => {
  const bits = (text: string): string => `<speed>${text}</speed>`;
  expect(changed(bits("disable-nagle auto-sense-speed"), bits(" auto-sense-speed  disable-nagle "))).toEqual([]);
  expect(changed(bits(""), bits("disable-nagle"))).toEqual(["replace /m:c/speed"]);
});
