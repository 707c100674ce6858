/** A device with a mind of its own: the module that the tests of quirks speak about, and short ways to write its configurations. */
import { dataFromJson } from "../../../codec/json/data-from-json.ts";
import { parseJson } from "../../../codec/json/parse-json.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { emptyMemory } from "../../../plan/device/device-memory.ts";
import type { DeviceMemory } from "../../../plan/device/device-memory.ts";
import { type DeviceQuirks, noQuirks } from "../../../plan/device/device-quirks.ts";
import type { KnownDevice } from "../../../plan/device/device-words.ts";
import type { Comparison } from "../../../plan/compare/compare.ts";
import { operationToLine } from "../../../plan/documents/operation-json.ts";
import { valueOf } from "../../support/results.ts";

export const BOX_MODULE = `module box {
  yang-version 1.1;
  namespace "urn:tenure:test:box";
  prefix box;
  extension hidden;
  container box {
    leaf banner { type string; }
    leaf new-model { type empty; }
    leaf enabled { type boolean; default "true"; }
    leaf changed { type string; }
    list user {
      key "name";
      leaf name { type string; }
      leaf uid { type uint32; }
      leaf password { type string; }
      leaf token { type string; box:hidden; }
    }
    list vlan { key "id"; leaf id { type uint16; } leaf name { type string; } }
    list acl {
      key "name";
      leaf name { type string; }
      list rule { key "seq"; leaf seq { type uint16; } leaf port { type string; } }
    }
  }
}`;

export const boxSchema: Schema = valueOf(
  compileYang([{ name: "box", text: BOX_MODULE }], { implement: "all", features: "all" }),
);

/** A tree with this content of `/box:box`. */
export function box(content: object): DataTree {
  const json = valueOf(parseJson(JSON.stringify({ "box:box": content }), { source: "test" }));
  return valueOf(
    dataFromJson(boxSchema, json, { unknown: "error", nodes: "config", defaultsMode: "explicit", dialect: "tenure" }),
  );
}

export function known(quirks: Partial<DeviceQuirks>, memory: Partial<DeviceMemory> = {}): KnownDevice {
  return { quirks: { ...noQuirks, ...quirks }, memory: { ...emptyMemory, ...memory } };
}

/** A secret as trees hold it: one letter for its text. */
export const sealed = (letter: string): { readonly keyId: string; readonly hmac: string } => ({
  keyId: "k1",
  hmac: letter.repeat(64),
});

/** Operations and findings in a line each, paths below `/box:box`. */
export function outlineOf({ operations, findings }: Comparison): readonly string[] {
  const short = (text: string): string => text.replaceAll("/box:box/", "").replaceAll(/"([0-9a-f])\1{63}"/gu, '"$1.."');
  return [
    ...operations.map((operation) => {
      const { op, path, before, after } = operationToLine(operation);
      return short(`${op} ${path}: ${JSON.stringify(before ?? null)} -> ${JSON.stringify(after ?? null)}`);
    }),
    ...findings.map((finding) =>
      short(
        `${finding.kind} ${"reason" in finding ? `${finding.reason} ` : ""}${"path" in finding ? finding.path : ""}`,
      ),
    ),
  ];
}
