/** What a plan for some paths brings along, told by small networks. */
import { describe, expect, it } from "vitest";
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { narrow } from "../../../plan/narrow.ts";
import type { SoftReference } from "../../../plan/order/schema-references.ts";
import { valueOf } from "../../support/results.ts";
import { content, explicit, net, schema } from "./plan-model.ts";

const at = (path: string): string => `/plan-net:net/${path}`;

interface Story {
  readonly from: object;
  readonly to: object;
  readonly paths: readonly string[];
  readonly softReferences?: readonly SoftReference[];
}

/** What `from` becomes, and what came along: `path: reason, for path`. */
function narrowed({ from, to, paths, softReferences = [] }: Story): { becomes: unknown; along: readonly string[] } {
  const [giving, wanted] = [net(from), net(to)];
  const { tree, findings } = narrow({
    from: giving,
    to: wanted,
    differences: compare(wanted, giving, explicit).operations,
    paths: paths.map((path) => valueOf(parseCanonicalPath(schema, at(path))).path),
    softReferences,
  });
  const along = findings.map((finding) =>
    finding.kind === "taken-along" ? `${finding.path}: ${finding.reason}, for ${finding.for}` : finding.kind,
  );
  return { becomes: content(tree), along: along.map((line) => line.replaceAll(at(""), "")) };
}

describe("a change narrowed to paths", () => {
  it("is made at and below them and nowhere else", () => {
    const from = { hostname: "a", interface: [{ name: "e0", mtu: 1400, description: "old" }], dns: ["1"] };
    const to = { hostname: "b", interface: [{ name: "e0", mtu: 9000, description: "new" }], dns: ["2"] };
    const paths = ["interface[name='e0']/mtu", "dns[.='2']"];
    expect(narrowed({ from, to, paths })).toEqual({
      becomes: { hostname: "a", interface: [{ name: "e0", mtu: 9000, description: "old" }], dns: ["1", "2"] },
      along: [],
    });
  });

  it("takes everything where no path is given, or the whole device", () => {
    const from = { hostname: "a", rule: [{ name: "x" }, { name: "y" }], seconds: 60 };
    const to = { rule: [{ name: "y" }, { name: "x", action: "drop" }], size: 5 };
    expect(narrowed({ from, to, paths: [] })).toEqual({ becomes: to, along: [] });
    const all = narrow({
      from: net(from),
      to: net(to),
      differences: compare(net(to), net(from), explicit).operations,
      paths: [[]],
    });
    expect([content(all.tree), all.findings]).toEqual([to, []]);
  });

  it("takes all entries of a list that is named whole, and the entry of a key", () => {
    const from = { vrf: [{ name: "a" }, { name: "b" }], hostname: "x" };
    const to = { vrf: [{ name: "b", description: "kept" }, { name: "c" }] };
    expect(narrowed({ from, to, paths: ["vrf"] }).becomes).toEqual({ ...to, hostname: "x" });
    expect(narrowed({ from, to, paths: ["vrf[name='c']/name"] }).becomes).toEqual({
      vrf: [{ name: "a" }, { name: "b" }, { name: "c" }],
      hostname: "x",
    });
  });

  it("has nothing to do for a path that neither side has", () => {
    const [from, to] = [{ seconds: 60 }, { size: 5 }];
    for (const path of ["vrf[name='typo']", "queue/depth"])
      expect(narrowed({ from, to, paths: [path] })).toEqual({ becomes: from, along: [] });
  });
});

describe("what comes along", () => {
  it("the entry above a leaf, with its keys and no more", () => {
    const to = { interface: [{ name: "e0", mtu: 9000, description: "not asked for", ipv4: {} }] };
    expect(narrowed({ from: {}, to, paths: ["interface[name='e0']/mtu"] })).toEqual({
      becomes: { interface: [{ name: "e0", mtu: 9000 }] },
      along: ["interface[name='e0']: ancestor, for interface[name='e0']/mtu"],
    });
    expect(narrowed({ from: to, to: {}, paths: ["interface[name='e0']/mtu"] })).toEqual({
      becomes: { interface: [{ name: "e0", description: "not asked for", ipv4: {} }] },
      along: [],
    });
  });

  it("what a new ancestor must have; and the ancestor goes that cannot stand without what goes", () => {
    const neighbor = { address: "::1", as: 65000, timers: { hold: 9, keep: 3 }, note: "n" };
    const from = { hostname: "r1" };
    const to = { hostname: "r1", neighbor: [neighbor] };
    const paths = ["neighbor[address='::1']/note"];
    expect(narrowed({ from, to, paths })).toEqual({
      becomes: { hostname: "r1", neighbor: [{ ...neighbor, timers: { hold: 9 } }] },
      along: ["neighbor[address='::1']: ancestor, for neighbor[address='::1']/note"],
    });
    expect(narrowed({ from: to, to: from, paths }).becomes).toEqual({
      hostname: "r1",
      neighbor: [{ address: "::1", as: 65000, timers: { hold: 9, keep: 3 } }],
    });
    for (const path of ["neighbor[address='::1']/as", "neighbor[address='::1']/timers/hold"])
      expect(narrowed({ from: to, to: from, paths: [path] })).toEqual({
        becomes: from,
        along: [`neighbor[address='::1']: demanding, for ${path}`],
      });
  });

  it("the whole order of a user-ordered list in which an entry comes or moves, and no other entry", () => {
    const from = { rule: [{ name: "c" }, { name: "foreign" }, { name: "b" }, { name: "a" }] };
    const to = { rule: [{ name: "a", action: "drop" }, { name: "n" }, { name: "b" }, { name: "c" }, { name: "m" }] };
    expect(narrowed({ from, to, paths: ["rule[name='n']"] })).toEqual({
      becomes: { rule: [{ name: "a" }, { name: "n" }, { name: "b" }, { name: "c" }, { name: "foreign" }] },
      along: ["rule: user-order, for rule[name='n']"],
    });
    expect(narrowed({ from, to, paths: ["rule[name='a']/action"] })).toEqual({
      becomes: { rule: [{ name: "c" }, { name: "foreign" }, { name: "b" }, { name: "a", action: "drop" }] },
      along: [],
    });
  });

  it("both cases of a choice that takes another one, from either end", () => {
    const [from, to] = [
      { seconds: 60, hostname: "a" },
      { size: 5, wait: 7, queue: { depth: 3 } },
    ];
    expect(narrowed({ from, to, paths: ["size"] })).toEqual({
      becomes: { hostname: "a", size: 5, wait: 7, queue: { depth: 3 } },
      along: ["queue: case, for size", "seconds: case, for size", "wait: case, for size"],
    });
    expect(narrowed({ from, to, paths: ["seconds"] }).becomes).toEqual({ hostname: "a", ...to });
    // Out of a case that stays, and out of one that nothing follows, goes what is asked for alone.
    expect(narrowed({ from: to, to: { size: 6 }, paths: ["wait"] }).becomes).toEqual({ size: 5, queue: { depth: 3 } });
    expect(narrowed({ from: to, to: {}, paths: ["wait"] }).becomes).toEqual({ size: 5, queue: { depth: 3 } });
  });

  it("what it refers to and what refers to it, however far that leads", () => {
    const from = {
      vrf: [{ name: "old" }],
      interface: [
        { name: "e0", vrf: "old" },
        { name: "e1", vrf: "old", mtu: 1 },
      ],
    };
    const to = {
      vrf: [{ name: "spare" }, { name: "new", backup: "spare", description: "later" }],
      interface: [
        { name: "e0", vrf: "new" },
        { name: "e1", mtu: 2 },
      ],
    };
    expect(narrowed({ from, to, paths: ["interface[name='e0']/vrf"] })).toEqual({
      becomes: { vrf: [{ name: "old" }, { name: "new" }], interface: [{ name: "e0", vrf: "new" }, from.interface[1]] },
      along: ["vrf[name='new']: referenced, for interface[name='e0']/vrf"],
    });
    expect(narrowed({ from, to, paths: ["vrf[name='new']/backup"] }).along).toEqual([
      "vrf[name='new']: ancestor, for vrf[name='new']/backup",
      "vrf[name='spare']: referenced, for vrf[name='new']/backup",
    ]);
    expect(narrowed({ from, to, paths: ["vrf[name='old']"] })).toEqual({
      becomes: {
        vrf: [{ name: "new" }],
        interface: [
          { name: "e0", vrf: "new" },
          { name: "e1", mtu: 1 },
        ],
      },
      along: [
        "interface[name='e0']/vrf: referrer, for vrf[name='old']",
        "interface[name='e1']/vrf: referrer, for vrf[name='old']",
        "vrf[name='new']: referenced, for interface[name='e0']/vrf",
      ],
    });
  });

  it("references that only the profile knows", () => {
    const softReferences = [
      { from: "/plan-net:net/plan-net:interface/plan-net:soft-vrf", to: "/plan-net:net/plan-net:vrf/plan-net:name" },
    ];
    const story = {
      from: { interface: [{ name: "e0" }] },
      to: { interface: [{ name: "e0", "soft-vrf": "v" }], vrf: [{ name: "v" }] },
      paths: ["interface[name='e0']"],
    };
    expect(narrowed(story).along).toEqual([]);
    expect(narrowed({ ...story, softReferences })).toEqual({
      becomes: story.to,
      along: ["vrf[name='v']: referenced, for interface[name='e0']/soft-vrf"],
    });
  });

  it("says the same in whatever order the two sides were read", () => {
    const from = { vrf: [], interface: [{ name: "e1" }, { name: "e0" }] };
    const to = {
      vrf: [{ name: "v" }],
      interface: [
        { name: "e1", vrf: "v" },
        { name: "e0", vrf: "v" },
      ],
    };
    const reversed = (side: typeof to | typeof from): object => ({ ...side, interface: [...side.interface].reverse() });
    const paths = ["interface"];
    const one = narrowed({ from, to, paths });
    expect(one.along).toEqual(["vrf[name='v']: referenced, for interface[name='e0']/vrf"]);
    expect(narrowed({ from: reversed(from), to: reversed(to), paths }).along).toEqual(one.along);
  });
});
