/** A small module for tests of the managed scope and of secrets. */
import type { ReadTree } from "../../codec/data-scope.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import type { Schema } from "../../model/schema.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { deviceReadOptions } from "../../plan/device/scope/managed-scope.ts";
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { valueOf } from "./results.ts";

const BOX = `module box { yang-version 1.1; namespace "urn:t:box"; prefix b;
  feature modern;
  typedef crypt-hash { type string { length "4..max"; } }
  container sys {
    leaf host { type string; }
    leaf mtu { type uint16 { range "64..9216"; } }
    leaf legacy { if-feature "not modern"; type string; }
    leaf-list vlan { type uint16; }
    container log { leaf level { type uint8; } leaf file { type string; } }
    list rule { key name; ordered-by user; leaf name { type string; } leaf action { type string; } leaf weight { type uint8; } }
    list feed { key id; leaf id { type uint32; } leaf note { type string; } }
    list user { key name; leaf name { type string; } leaf hash { type crypt-hash; } leaf password { type string; } }
    list community { key name; leaf name { type crypt-hash; } leaf access { type string; } }
    list match { key "address word argument"; ordered-by user; leaf address { type string; }
      leaf word { type enumeration { enum exact; enum upto; } } leaf argument { type string; } }
    choice clock { leaf fixed { type uint8; } leaf source { type string; } }
    leaf-list token { type crypt-hash; }
    leaf mode { type string; }
    leaf speed { when "../mode = 'manual'"; type uint8; }
  }
}`;
const VIEW = `module box-view { namespace "urn:t:view"; prefix v; container view { leaf mtu { type uint16; } } }`;

export const scopeModules = [
  { name: "box.yang", text: BOX },
  { name: "box-view.yang", text: VIEW },
];
export const scopeSchema = valueOf(
  compileYang(scopeModules, { implement: [{ name: "box" }, { name: "box-view" }], features: "all" }),
);
export const tolerant = standardProfile("netconf");

export const sys = (content: string): string => `<sys xmlns="urn:t:box">${content}</sys>`;
export const view = (mtu: number): string => `<view xmlns="urn:t:view"><mtu>${String(mtu)}</mtu></view>`;

/** Reads top-level elements as a device's reply. */
export function reply(xml: string): (schema?: Schema, profile?: DeviceProfile) => ReadTree {
  const text = `<data xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">${xml}</data>`;
  return (schema = scopeSchema, profile = tolerant) =>
    valueOf(dataFromXmlText(schema, text, { ...deviceReadOptions(profile, "explicit"), source: "reply" }));
}

/** A service that sets one leaf of device r1. */
export function setting(path: string, value: unknown, parameters: object = {}): string {
  return [
    { kind: "definition", name: "one", version: "1", parameters: { type: "object" }, rules: [{ path, value }] },
    { kind: "service", name: "one", definition: "one", version: "1", targets: ["r1"], parameters },
  ]
    .map((document) => JSON.stringify(document))
    .join("\n---\n");
}
