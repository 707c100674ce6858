/** A network whose nodes refer to each other in every way that YANG has, to put operations in order and to find what Tenure comes in through. */
import * as fc from "fast-check";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import type { Schema } from "../../model/schema.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import { validateTree } from "../../model/validation/validate-tree.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { TreeDraft } from "../../plan/compare/tree-draft.ts";
import { jsonTree } from "./json-tree.ts";
import { valueOf } from "./results.ts";

const text = `module ref-net {
  yang-version 1.1;
  namespace "urn:tenure:test:ref-net";
  prefix rn;
  container net {
    list vrf {
      key "name";
      leaf name { type string; }
      leaf backup { type leafref { path "../../vrf/name"; } }
    }
    list interface {
      key "name";
      leaf name { type string; }
      leaf label { type string; }
      leaf vrf { type leafref { path "/net/vrf/name"; } }
      leaf-list address { type string; }
      list unit {
        key "id";
        leaf id { type uint16; }
        leaf-list address { type string; }
      }
    }
    list peer {
      key "name";
      leaf name { type string; }
      leaf source { type leafref { path "../../interface/address"; } }
      leaf interface { type leafref { path "../../interface/name"; } }
      leaf unit { type leafref { path "../../interface[name = current()/../interface]/unit/id"; } }
      leaf spare { type leafref { path "deref(../interface)/../unit/id"; } }
      leaf via { type union { type leafref { path "../../vrf/name"; } type enumeration { enum any; } } }
    }
    list attachment {
      key "vrf interface";
      leaf vrf { type leafref { path "../../vrf/name"; } }
      leaf interface { type leafref { path "../../interface/name"; } }
    }
    list rule {
      key "name";
      ordered-by user;
      leaf name { type string; }
      leaf next { type leafref { path "../../rule/name"; } }
      leaf vrf { type leafref { path "../../vrf/name"; } }
    }
    list session {
      key "name";
      leaf name { type string; }
      leaf vrf { type leafref { path "../../vrf/name"; } default "a"; }
    }
    leaf-list active { type leafref { path "../interface/name"; } }
    leaf-list label { type leafref { path "../interface/label"; } }
    leaf marked { type leafref { path "../interface/label"; } }
    leaf-list watched { type instance-identifier; }
    container options { leaf one { type string; } leaf two { type string; } }
    choice uplink {
      leaf port { type leafref { path "../interface/name"; } }
      list tunnel {
        key "name";
        leaf name { type string; }
        leaf over { type leafref { path "../../interface/name"; } }
      }
    }
    leaf through { type leafref { path "../tunnel/name"; } }
  }
}`;

export const referenceSchema: Schema = valueOf(
  compileYang([{ name: "ref-net", text }], { implement: "all", features: "all" }),
);

/** A tree with this content of `/ref-net:net`. */
export function referenceNet(content: object): DataTree {
  return jsonTree(referenceSchema, { "ref-net:net": content });
}

/** Paths of the values that refer to nothing. */
export function danglingReferences(tree: DataTree): readonly string[] {
  return validateTree(tree)
    .filter(({ code }) => code === "reference-missing" || code === "instance-missing")
    .map(({ path }) => path);
}

const name = fc.constantFrom("a", "b", "c");
const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined });
const some = (value: fc.Arbitrary<string>): fc.Arbitrary<string[]> => fc.uniqueArray(value, { maxLength: 2 });
const list = <T extends object>(key: (entry: T) => unknown, entry: fc.Arbitrary<T>, maxLength = 3): fc.Arbitrary<T[]> =>
  fc.uniqueArray(entry, { selector: key, comparator: (a, b) => JSON.stringify(a) === JSON.stringify(b), maxLength });
const named = <T>(members: { [K in keyof T]: fc.Arbitrary<T[K]> }): fc.Arbitrary<({ name: string } & T)[]> =>
  list(
    (entry: { name: string } & T) => entry.name,
    fc.record({ name, ...members }) as fc.Arbitrary<{ name: string } & T>,
  );

const address = fc.constantFrom("10.0.0.1", "10.0.0.2");
const id = fc.constantFrom(1, 2);
const instance = fc.constantFrom(
  "/ref-net:net/vrf[name='a']",
  "/ref-net:net/vrf[name='b']/backup",
  "/ref-net:net/interface[name='a']/unit[id='1']",
  "/ref-net:net/interface[name='b']/address[.='10.0.0.1']",
  "/ref-net:net/options",
  "/ref-net:net/options/one",
);

const content = fc
  .record({
    vrf: named({ backup: maybe(name) }),
    interface: named({
      label: maybe(name),
      vrf: maybe(name),
      address: some(address),
      unit: list((entry: { id: number }) => entry.id, fc.record({ id, address: some(address) }), 2),
    }),
    peer: named({
      source: maybe(address),
      interface: maybe(name),
      unit: maybe(id),
      spare: maybe(id),
      via: maybe(fc.constantFrom("a", "b", "any")),
    }),
    attachment: list(
      (entry: { vrf: string; interface: string }) => entry,
      fc.record({ vrf: name, interface: name }),
      2,
    ),
    rule: named({ next: maybe(name), vrf: maybe(name) }),
    session: named({ vrf: maybe(name) }),
    active: some(name),
    label: some(name),
    marked: maybe(name),
    watched: some(instance),
    options: fc.record({ one: maybe(name), two: maybe(name) }),
    uplink: fc.oneof(fc.record({ port: name }), fc.record({ tunnel: named({ over: maybe(name) }) }), fc.constant({})),
    through: maybe(name),
  })
  .map(({ uplink, ...rest }) => ({ ...rest, ...uplink }));

/** Networks in which every reference leads somewhere: what leads nowhere was taken out. */
export const arbitraryReferenceNet: fc.Arbitrary<DataTree> = content.map((each) => {
  let tree = referenceNet(each);
  for (let dangling = danglingReferences(tree); dangling.length > 0; dangling = danglingReferences(tree)) {
    const draft = new TreeDraft(tree);
    for (const place of dangling) {
      const { path } = valueOf(parseCanonicalPath(referenceSchema, place));
      // A default that is in use stands nowhere: what it belongs to has to go.
      const stands = findNode(tree, path) !== undefined;
      draft.remove(stands ? path : path.slice(0, -1));
    }
    tree = draft.tree();
  }
  return tree;
});
