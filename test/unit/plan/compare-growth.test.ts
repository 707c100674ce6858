import { describe, expect, it } from "vitest";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { expectGrowth } from "../../support/cpu-time.ts";
import { valueOf } from "../../support/results.ts";
import { compiled, yangModule } from "../model/yang-fixture.ts";

/**
 * How the work of a comparison grows. Sizes differ by 16: work that grows with the square would take 256 times as long. What is linear may take
 * some 50 times: the processor's caches hold the small trees alone, and who clears away garbage looks at all of the big ones.
 */
const LIMIT = 100;

const schema = compiled([
  yangModule(
    "m",
    `container c {
       list interface { key name; leaf name { type string; } leaf mtu { type uint32; } leaf enabled { type boolean; default true; }
         leaf-list tag { type string; default none; }
         choice mode { case access { leaf vlan { type uint32; } } case trunk { leaf-list vlans { type uint32; } } } }
       leaf-list search { type string; ordered-by user; } }`,
  ),
]);

function treeOf(content: object): DataTree {
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "test" } as const;
  return valueOf(dataFromJsonText(schema, JSON.stringify({ "m:c": content }), options));
}

interface Interface {
  readonly name: string;
  readonly mtu: number;
  readonly enabled: boolean;
  readonly tag: readonly string[];
  readonly vlan?: number;
  readonly vlans?: readonly number[];
}

/** A fifth as many interfaces as leafs, changed where `change` gives something. */
function interfaces(leafs: number, change: (at: number) => Partial<Interface> = () => ({})): DataTree {
  const list = Array.from({ length: leafs / 5 }, (_each, at) => ({
    name: `eth${String(at)}`,
    mtu: 1500,
    enabled: true,
    tag: [`t${String(at)}`],
    ...(change(at).vlans === undefined ? { vlan: at } : {}),
    ...change(at),
  }));
  return treeOf({ interface: list });
}

function expectLinear(
  pair: (size: number) => readonly [DataTree, DataTree],
  operationsOf: (size: number) => number,
): void {
  const comparison = (size: number) => {
    const [desired, observed] = pair(size);
    return () => {
      expect(compare(desired, observed, { defaultsMode: "explicit" }).operations).toHaveLength(operationsOf(size));
    };
  };
  expectGrowth({ work: comparison, sizes: [6_250, 100_000], below: LIMIT });
}

describe("the work of a comparison", () => {
  it("grows with the trees where little differs", () => {
    const pair = (leafs: number) =>
      [interfaces(leafs, (at) => (at < 10 ? { mtu: 9000 } : {})), interfaces(leafs)] as const;
    expectLinear(pair, () => 10);
  });

  it("grows with the trees where every entry goes from one case to another", () => {
    const pair = (leafs: number) => [interfaces(leafs, (at) => ({ vlans: [at] })), interfaces(leafs)] as const;
    expectLinear(pair, (leafs) => leafs / 5);
  });

  it("is n log n for a user-ordered list of 100,000 entries that is reversed", () => {
    const names = (size: number) => Array.from({ length: size }, (_each, at) => `r${String(at)}`);
    const pair = (size: number) =>
      [treeOf({ search: names(size).reverse() }), treeOf({ search: names(size) })] as const;
    expectLinear(pair, (size) => size - 1);
  });
});
