/** Case 69: the order that references force, one story for each way in which nodes refer to each other. */
import { describe, expect, it } from "vitest";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { operationPath } from "../../../plan/operation.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import type { SoftReference } from "../../../plan/order/schema-references.ts";
import { expectGrowth } from "../../support/cpu-time.ts";
import { danglingReferences, referenceNet, referenceSchema } from "../../support/reference-network.ts";

/** `op path` in plan order, paths below `/ref-net:net`, then the findings. Both sides are sound, and so is every step between. */
function steps(from: object, to: object, softReferences: readonly SoftReference[] = []): readonly string[] {
  const observed = referenceNet(from);
  const { operations } = compare(referenceNet(to), observed, { defaultsMode: "explicit" });
  const ordered = orderOperations(referenceSchema, operations, { observed, softReferences });
  let tree = observed;
  expect(danglingReferences(tree)).toEqual([]);
  for (const operation of ordered.operations) {
    tree = applyOperations(tree, [operation]);
    if (ordered.findings.length === 0) expect(danglingReferences(tree), operationPath(operation)).toEqual([]);
  }
  expect(danglingReferences(tree)).toEqual([]);
  return [
    ...ordered.operations.map((each) => `${each.op} ${operationPath(each).replace("/ref-net:net/", "")}`),
    ...ordered.findings.map(({ kind }) => kind),
  ];
}

describe("case 69: what is referred to comes first and goes last", () => {
  it("where the reference is a key, or the leafref of a union", () => {
    const vrf = [{ name: "z" }];
    const interfaces = [{ name: "z" }];
    expect(
      steps(
        {},
        { vrf, interface: interfaces, attachment: [{ vrf: "z", interface: "z" }], peer: [{ name: "p", via: "z" }] },
      ),
    ).toEqual([
      "create interface[name='z']",
      "create vrf[name='z']",
      "create attachment[vrf='z'][interface='z']",
      "create peer[name='p']",
    ]);
    expect(steps({ vrf, peer: [{ name: "p", via: "z" }] }, { peer: [{ name: "p", via: "any" }] })).toEqual([
      "replace peer[name='p']/via",
      "delete vrf[name='z']",
    ]);
  });

  it("where an operation carries the reference or its target far below", () => {
    const unit = { unit: [{ id: 1 }] };
    expect(steps({}, { interface: [{ name: "z", ...unit }], peer: [{ name: "p", interface: "z", unit: 1 }] })).toEqual([
      "create interface[name='z']",
      "create peer[name='p']",
    ]);
  });

  it("where an instance-identifier names a node in what an operation carries", () => {
    const watched = ["/ref-net:net/vrf[name='z/1']/backup"];
    const vrf = [{ name: "z/1", backup: "z/1" }];
    expect(steps({}, { vrf, watched })).toEqual([
      "create vrf[name='z/1']",
      "create watched[.=\"/ref-net:net/vrf[name='z/1']/backup\"]",
    ]);
    expect(steps({ vrf, watched }, {})).toEqual([
      "delete watched[.=\"/ref-net:net/vrf[name='z/1']/backup\"]",
      "delete vrf[name='z/1']",
    ]);
  });

  it("where a default refers, although nobody wrote it", () => {
    const session = [{ name: "s" }];
    expect(steps({}, { vrf: [{ name: "a" }], session })).toEqual(["create vrf[name='a']", "create session[name='s']"]);
    const own = { vrf: [{ name: "b" }], session: [{ name: "s", vrf: "b" }] };
    expect(steps(own, { vrf: [{ name: "a" }], session })).toEqual([
      "create vrf[name='a']",
      "delete session[name='s']/vrf",
      "delete vrf[name='b']",
    ]);
  });

  it("where a node of another case goes by itself", () => {
    const interfaces = [{ name: "e" }, { name: "f" }];
    expect(
      steps({ interface: interfaces, tunnel: [{ name: "t" }], through: "t" }, { interface: interfaces, port: "e" }),
    ).toEqual(["delete through", "create port"]);
  });
});

describe("case 69: what something else refers to", () => {
  const peer = [{ name: "p", source: "10.0.0.1" }];

  it("stands at its new place before it leaves the old one", () => {
    expect(
      steps(
        { interface: [{ name: "e", address: ["10.0.0.1"] }, { name: "f" }], peer },
        { interface: [{ name: "e" }, { name: "f", address: ["10.0.0.1"] }], peer },
      ),
    ).toEqual(["create interface[name='f']/address[.='10.0.0.1']", "delete interface[name='e']/address[.='10.0.0.1']"]);
  });

  it("leaves the old place first where nothing refers to it, so that it never stands twice", () => {
    expect(
      steps(
        { interface: [{ name: "e", address: ["10.0.0.1"] }, { name: "f" }] },
        { interface: [{ name: "e" }, { name: "f", address: ["10.0.0.1"] }] },
      ),
    ).toEqual(["delete interface[name='e']/address[.='10.0.0.1']", "create interface[name='f']/address[.='10.0.0.1']"]);
  });

  it("changes its name in one edit with what names it", () => {
    expect(
      steps(
        { interface: [{ name: "e", label: "x" }], label: ["x"] },
        { interface: [{ name: "e", label: "y" }], label: ["y"] },
      ),
    ).toEqual(["delete label[.='x']", "replace interface[name='e']/label", "create label[.='y']"]);
    const rename = (label: string): object => ({
      vrf: [{ name: "a" }],
      interface: [{ name: "e", label }],
      marked: label,
    });
    expect(steps(rename("x"), rename("y"))).toEqual([
      "replace interface[name='e']/label",
      "replace marked",
      "reference-cycle",
    ]);
  });
});

describe("case 69: a reference that looks where another leaf says", () => {
  const units = (...ids: readonly number[]): object => ({ unit: ids.map((id) => ({ id })) });
  const at = (name: string, unit: number): object => ({ peer: [{ name: "p", interface: name, unit }] });

  it("finds its target at the new place before the old one goes", () => {
    expect(
      steps(
        { interface: [{ name: "e", ...units(1) }, { name: "f" }], ...at("e", 1) },
        { interface: [{ name: "e" }, { name: "f", ...units(1) }], ...at("f", 1) },
      ),
    ).toEqual([
      "create interface[name='f']/unit[id='1']",
      "replace peer[name='p']/interface",
      "delete interface[name='e']/unit[id='1']",
    ]);
  });

  it("goes before the leaf that guides it, and comes after it", () => {
    const interfaces = { interface: [{ name: "e", ...units(1) }] };
    const peer = [{ name: "p" }];
    expect(steps({ ...interfaces, ...at("e", 1) }, { ...interfaces, peer })).toEqual([
      "delete peer[name='p']/unit",
      "delete peer[name='p']/interface",
    ]);
    expect(steps({ ...interfaces, peer }, { ...interfaces, ...at("e", 1) })).toEqual([
      "create peer[name='p']/interface",
      "create peer[name='p']/unit",
    ]);
  });

  it("says so by deref() as well", () => {
    const spare = (name: string): object => ({ peer: [{ name: "p", interface: name, spare: 1 }] });
    expect(
      steps(
        { interface: [{ name: "e", ...units(1) }, { name: "f" }], ...spare("e") },
        { interface: [{ name: "e" }, { name: "f", ...units(1) }], ...spare("f") },
      ),
    ).toEqual([
      "create interface[name='f']/unit[id='1']",
      "replace peer[name='p']/interface",
      "delete interface[name='e']/unit[id='1']",
    ]);
  });

  it("changes in one edit with it", () => {
    const interfaces = {
      interface: [
        { name: "e", ...units(1) },
        { name: "f", ...units(2) },
      ],
    };
    expect(steps({ ...interfaces, ...at("e", 1) }, { ...interfaces, ...at("f", 2) })).toEqual([
      "replace peer[name='p']/interface",
      "replace peer[name='p']/unit",
      "reference-cycle",
    ]);
  });
});

describe("case 69: references that only the profile knows", () => {
  const soft: readonly SoftReference[] = [
    { from: "/ref-net:net/ref-net:interface/ref-net:label", to: "/ref-net:net/ref-net:vrf/ref-net:name" },
  ];

  it("order like others, whatever carries them", () => {
    const network = (vrf: string): object => ({ vrf: [{ name: vrf }], interface: [{ name: "e", label: vrf }] });
    expect(steps({}, network("z"), soft)).toEqual(["create vrf[name='z']", "create interface[name='e']"]);
    expect(steps(network("z"), {}, soft)).toEqual(["delete interface[name='e']", "delete vrf[name='z']"]);
    expect(steps(network("a"), network("z"), soft)).toEqual([
      "create vrf[name='z']",
      "replace interface[name='e']/label",
      "delete vrf[name='a']",
    ]);
  });

  it("mean nothing where the modules lack their leafs", () => {
    const unknown = [{ from: "/other:net/other:x", to: "/ref-net:net/ref-net:nowhere" }];
    expect(steps({}, { vrf: [{ name: "z" }] }, unknown)).toEqual(["create vrf[name='z']"]);
  });
});

it("costs the sum, not the product, of those that make one value and those that name it", () => {
  const order = (count: number) => {
    const names = Array.from({ length: count }, (_each, index) => `n${String(index)}`);
    const observed = referenceNet({});
    const desired = referenceNet({
      interface: names.map((name) => ({ name, unit: [{ id: 0 }] })),
      peer: names.map((name) => ({ name, interface: name, unit: 0 })),
    });
    const { operations } = compare(desired, observed, { defaultsMode: "explicit" });
    return () => {
      expect(orderOperations(referenceSchema, operations, { observed }).findings).toEqual([]);
    };
  };
  // Eight times the operations; their product would show as 64.
  expectGrowth({ work: order, sizes: [250, 2000], below: 30 });
});

it("case 311: entries that share a name are deleted first, unless none of them stays", () => {
  const soft = [{ from: "/net/interface/label", to: "/net/attachment/vrf" }];
  const net = (...attached: string[]): object => ({
    vrf: [{ name: "v" }],
    interface: ["a", "b", "c"].map((name) => ({ name, label: "v" })),
    attachment: attached.map((name) => ({ vrf: "v", interface: name })),
  });
  const verbs = (from: object, to: object): unknown => steps(from, to, soft).map((each) => each.split(" ")[0]);
  expect(verbs(net("a", "b"), net("a", "c"))).toEqual(["delete", "create"]);
  expect(verbs(net("a", "b"), net("c"))).toEqual(["create", "delete", "delete"]);
});
