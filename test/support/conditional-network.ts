/** A network whose nodes may stand only while others say so, to put operations in order. */
import * as fc from "fast-check";
import { formatInstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { settleRefused } from "../../model/validation/refused-nodes.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { jsonTree } from "./json-tree.ts";
import { valueOf } from "./results.ts";

const text = `module cond-net {
  yang-version 1.1;
  namespace "urn:tenure:test:cond-net";
  prefix cn;
  container net {
    leaf role { type enumeration { enum router; enum switch; } }
    leaf banner { type string; }
    leaf banner-colour { when "../banner"; type string; }
    leaf active { type leafref { path "../profile/name"; } }
    list profile {
      key "name";
      leaf name { type string; }
      leaf since { when "/cn:net/cn:active = current()/../name"; type string; }
    }
    choice login {
      case local { container users { leaf admin { type string; } } }
      leaf server { type string; }
    }
    leaf fallback { when "not(../users/admin)"; type string; }
    list port {
      key "name";
      leaf name { type string; }
      leaf type { type enumeration { enum ethernet; enum serial; } default "ethernet"; }
      leaf group { type string; }
      leaf member { when "../../port[name = current()/../group]/type = 'serial'"; type string; }
      leaf spare { when "count(../../profile) > 1"; type string; }
      leaf auto { when "../type = 'ethernet'"; type boolean; }
      leaf-list clock { when "../type = 'serial'"; type string; }
      container access {
        when "../type = 'ethernet' and /cn:net/cn:role = 'switch'";
        leaf vlan { type uint16; }
        leaf tagged { when "../vlan > 1"; type boolean; }
      }
    }
    container above {
      when "../role = 'router'";
      leaf as { type uint32; }
      list peer {
        key "name";
        leaf name { type string; }
        leaf area { when "../../as"; type string; }
        leaf port { when "/cn:net/cn:port[cn:name = current()/../name]/cn:type = 'serial'"; type string; }
      }
    }
  }
}`;

export const conditionalSchema: Schema = valueOf(
  compileYang([{ name: "cond-net", text }], { implement: "all", features: "all" }),
);

/** The tree as a device leaves it, which deletes nodes whose `when` is false, and the paths of these. */
export function settled(tree: DataTree): { readonly tree: DataTree; readonly deleted: readonly string[] } {
  const deleted: string[] = [];
  const left = settleRefused(tree, ({ path }) => {
    deleted.push(formatInstancePath(path));
    return undefined;
  });
  return { tree: left, deleted };
}

/** A tree with this content of `/cond-net:net`; what may not stand there is left out. */
export function conditionalNet(content: object): DataTree {
  return settled(jsonTree(conditionalSchema, { "cond-net:net": content })).tree;
}

const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined });
const word = fc.constantFrom("a", "b");
/** Entries with keys of their own. */
const entries = <T extends { readonly name: string }>(entry: fc.Arbitrary<T>): fc.Arbitrary<T[]> =>
  fc.uniqueArray(entry, { selector: ({ name }) => name, maxLength: 2 });

/** Contents for `conditionalNet`. */
export const conditionalContent = fc
  .record({
    role: maybe(fc.constantFrom("router", "switch")),
    banner: maybe(word),
    "banner-colour": maybe(word),
    active: maybe(word),
    profile: entries(fc.record({ name: word })),
    login: fc.oneof(fc.constant({}), fc.record({ server: word }), fc.record({ users: fc.record({ admin: word }) })),
    fallback: maybe(word),
    port: entries(
      fc.record({
        name: word,
        type: maybe(fc.constantFrom("ethernet", "serial")),
        member: maybe(word),
        spare: maybe(word),
        auto: maybe(fc.boolean()),
        clock: fc.uniqueArray(word, { maxLength: 2 }),
        access: fc.record({ vlan: maybe(fc.constantFrom(1, 2)), tagged: maybe(fc.boolean()) }),
      }),
    ),
    above: fc.record({
      as: maybe(fc.constantFrom(1, 2)),
      peer: entries(fc.record({ name: word, area: maybe(word), port: maybe(word) })),
    }),
  })
  .map(({ login, port, ...rest }) => ({
    ...rest,
    ...login,
    // A group is a port as well, but no member of another one.
    port: port.map(({ member, ...each }) => (each.name === "a" ? each : { ...each, group: "a", member })),
  }));

/**
 * The same where the active profile has what only it may have. Such a content can go in any order, but come in none: profile and reference
 * need each other.
 */
export const contentInUse = conditionalContent.map(({ profile, ...rest }) => ({
  ...rest,
  profile: profile.map((each) => ({ ...each, since: "a" })),
}));
