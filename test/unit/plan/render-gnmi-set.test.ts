import { describe, expect, it } from "vitest";
import { formatJson } from "../../../codec/json/json-value.ts";
import { formatGnmiPath } from "../../../codec/path/gnmi-path-text.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import {
  type GnmiSet,
  type GnmiSetOptions,
  type GnmiUpdate,
  renderGnmiSet,
} from "../../../plan/render/render-gnmi-set.ts";
import { applyGnmiSet } from "../../support/apply-gnmi-set.ts";
import { siteSchema } from "../../support/arbitrary-site.ts";
import { plainTree } from "../../support/plain-tree.ts";
import { problemsOf, valueOf } from "../../support/results.ts";
import { explicit, net, operationsFor, schema } from "./plan-model.ts";

function setFor(desired: object, observed: object, options: GnmiSetOptions = {}): GnmiSet {
  const { operations } = orderOperations(schema, operationsFor(desired, observed));
  return valueOf(renderGnmiSet(net(observed), operations, options));
}

interface Shown {
  readonly delete?: readonly string[];
  readonly replace?: { readonly [path: string]: unknown };
  readonly update?: { readonly [path: string]: unknown };
  readonly whole?: readonly string[];
}

/** The request with paths as text, without what is empty. */
function shown({ request, wholeLists }: GnmiSet): Shown {
  const updates = (list: readonly GnmiUpdate[]): object =>
    Object.fromEntries(
      list.map(({ path, value }) => [formatGnmiPath(path), JSON.parse(formatJson(value, { layout: "compact" }))]),
    );
  const parts = {
    delete: request.delete.map(formatGnmiPath),
    replace: updates(request.replace),
    update: updates(request.update),
    whole: wholeLists.map(formatInstancePath),
  };
  return Object.fromEntries(Object.entries(parts).filter(([, part]) => Object.keys(part).length > 0));
}

function render(desired: object, observed: object, options: GnmiSetOptions = {}): Shown {
  return shown(setFor(desired, observed, options));
}

describe("gNMI Set", () => {
  it("updates what is new or has another value, and deletes what goes, each under its own path", () => {
    const before = { hostname: "r1", banner: "hi", vrf: [{ name: "red" }] };
    const after = { hostname: "r2", quiet: [null], vrf: [{ name: "blue", description: "b" }] };
    expect(render(after, before)).toEqual({
      delete: ["/net/banner", "/net/vrf[name=red]"],
      update: {
        "/net/hostname": "r2",
        "/net/quiet": [null],
        "/net/vrf[name=blue]": { "plan-net:name": "blue", "plan-net:description": "b" },
      },
    });
  });

  it("case 73: a change of one leaf is an update of that leaf, and what stands beside it stays another's", () => {
    const entry = (mtu: number): object => ({ interface: [{ name: "e1", mtu, description: "theirs" }] });
    expect(render(entry(9000), entry(1400))).toEqual({ update: { "/net/interface[name=e1]/mtu": 9000 } });
  });

  it("case 72: the narrowest path is used, so nine entries that the plan does not name are out of reach", () => {
    const entries = (mtu: number): object => ({
      interface: Array.from({ length: 10 }, (_each, index) => ({
        name: `e${String(index)}`,
        ...(index === 0 ? { mtu } : {}),
      })),
    });
    expect(render(entries(9000), entries(1400))).toEqual({ update: { "/net/interface[name=e0]/mtu": 9000 } });
  });

  it("case 72: a target deletes first, then replaces, then updates", () => {
    const message = (
      parts: Partial<Record<"delete" | "replace" | "update", readonly (readonly [string, object | undefined])[]>>,
    ): Parameters<typeof applyGnmiSet>[2] => {
      const path = (name: string) => name.split("/").map((each) => ({ name: each, key: {} }));
      const updates = (list: readonly (readonly [string, object | undefined])[] = []) =>
        list.map(([name, value]) => ({ path: path(name), value: value as never }));
      return {
        prefix: [],
        delete: (parts.delete ?? []).map(([name]) => path(name)),
        replace: updates(parts.replace),
        update: updates(parts.update),
      };
    };
    const before = { "plan-net:net": { hostname: "r1", options: { first: "a", second: "b" } } };
    const after = (parts: Parameters<typeof message>[0]): unknown =>
      applyGnmiSet(schema, before, message(parts), { leafListUpdate: "replaces" });
    const options = (content: object): object => ({
      "plan-net:net": { "plan-net:hostname": "r1", "plan-net:options": content },
    });
    expect(after({ delete: [["net/options", undefined]], update: [["net/options", { first: "x" }]] })).toEqual(
      options({ "plan-net:first": "x" }),
    );
    expect(after({ replace: [["net/options", { first: "x" }]], update: [["net/options", { second: "y" }]] })).toEqual(
      options({ "plan-net:first": "x", "plan-net:second": "y" }),
    );
  });

  it("case 56: a leaf-list is replaced whole, whatever a device makes of an update, and this is said", () => {
    expect(render({ dns: ["18", "25", "34"] }, { dns: ["1", "18", "25"] })).toEqual({
      replace: { "/net/dns": ["18", "25", "34"] },
      whole: ["/plan-net:net/dns"],
    });
    expect(render({ dns: ["1"] }, {})).toEqual({ update: { "/net/dns": ["1"] } });
    expect(render({}, { dns: ["1"] })).toEqual({ delete: ["/net/dns"] });
  });

  it("case 57: every removal of one list is there", () => {
    const ace = [10, 20, 30].map((sequence) => ({ sequence }));
    expect(render({}, { ace })).toEqual({
      delete: ["/net/ace[sequence=10]", "/net/ace[sequence=20]", "/net/ace[sequence=30]"],
    });
  });

  it("case 53: no path lacks a key, which a target would take for all entries; the empty key is a key", () => {
    const observed = { vrf: [{ name: "" }, { name: "a" }] };
    expect(render({ vrf: [{ name: "a" }] }, observed)).toEqual({ delete: ["/net/vrf[name=]"] });
    const [operation] = operationsFor({ vrf: [{ name: "a" }] }, observed);
    const withoutKey = operation!.path.map((segment) =>
      segment.kind === "entry" ? { ...segment, keys: [] } : segment,
    );
    expect(problemsOf(renderGnmiSet(net(observed), [{ ...operation!, path: withoutKey }]))).toEqual([
      "path-missing-key /plan-net:net/vrf",
    ]);
  });

  it("case 60: an empty presence container is created by an empty object", () => {
    const update = { update: { "/net/interface[name=e0]/ipv4": {} } };
    expect(render({ interface: [{ name: "e0", ipv4: {} }] }, { interface: [{ name: "e0" }] })).toEqual(update);
  });

  it("case 68: one delete for a list with its entries", () => {
    const group = { "object-group": [{ name: "L", member: [{ address: "e1" }, { address: "e2" }] }] };
    expect(render({}, group)).toEqual({ delete: ["/net/object-group[name=L]"] });
  });

  it("case 71: no state goes out, also where a list that has some is written whole", () => {
    const yang = `module m { yang-version 1.1; namespace "urn:m"; prefix m;
      container c { leaf up { config false; type boolean; }
        list r { key n; ordered-by user; leaf n { type string; } leaf hits { config false; type uint32; } } } }`;
    const counted = valueOf(compileYang([{ name: "m.yang", text: yang }], { implement: "all", features: "all" }));
    const observed = plainTree(counted, { "m:c": { up: true, r: [{ n: "a", hits: 5 }, { n: "b" }] } });
    const desired = plainTree(counted, { "m:c": { r: [{ n: "b" }, { n: "a" }] } });
    expect(shown(valueOf(renderGnmiSet(observed, compare(desired, observed, explicit).operations)))).toEqual({
      replace: { "/c": { "m:r": [{ n: "b" }, { n: "a" }] } },
      whole: ["/m:c/r"],
    });
  });

  it("adds to the end of a user's order by the entry alone, and takes from anywhere", () => {
    const rules = (...names: readonly string[]): object => ({ rule: names.map((name) => ({ name })) });
    expect(render(rules("b", "c", "d"), rules("a", "b"))).toEqual({
      delete: ["/net/rule[name=a]"],
      update: { "/net/rule[name=c]": { "plan-net:name": "c" }, "/net/rule[name=d]": { "plan-net:name": "d" } },
    });
  });

  it("sets a list whole for another order: deleted and set anew where it stands among others", () => {
    const before = { hostname: "r1", rule: [{ name: "a", action: "drop" }, { name: "b" }] };
    const after = { hostname: "r1", rule: [{ name: "b" }, { name: "a", action: "drop" }] };
    expect(render(after, before)).toEqual({
      delete: ["/net/rule[name=a]", "/net/rule[name=b]"],
      update: { "/net": { "plan-net:rule": [{ name: "b" }, { name: "a", action: "drop" }] } },
      whole: ["/plan-net:net/rule"],
    });
  });

  it("replaces the container of a list that is alone in it", () => {
    const rules = (...names: readonly string[]) =>
      plainTree(siteSchema, {
        "tenure-test-plans:site": { label: "x", policy: { rule: names.map((name) => ({ name, match: ["m"] })) } },
      });
    const [desired, observed] = [rules("b", "a"), rules("a", "b")];
    expect(shown(valueOf(renderGnmiSet(observed, compare(desired, observed, explicit).operations)))).toEqual({
      replace: {
        "/site/policy": {
          "tenure-test-plans:rule": [
            { name: "b", match: ["m"] },
            { name: "a", match: ["m"] },
          ],
        },
      },
      whole: ["/tenure-test-plans:site/policy/rule"],
    });
  });

  it("case 79: no path is deleted or replaced that another one of the request adds to", () => {
    const gone = operationsFor({}, { vrf: [{ name: "a", description: "old" }] });
    const comes = operationsFor({ vrf: [{ name: "a", description: "new" }] }, {});
    const changes = operationsFor({ vrf: [{ name: "a", description: "x" }] }, { vrf: [{ name: "a" }] });
    const observed = net({ vrf: [{ name: "a", description: "old" }] });
    expect(shown(valueOf(renderGnmiSet(observed, [...gone, ...comes, ...changes])))).toEqual({
      replace: { "/net/vrf[name=a]": { "plan-net:name": "a", "plan-net:description": "x" } },
    });
  });

  it("replaces opaque content instead of adding to it", () => {
    const opaque = (x: number): object => ({ extra: { encoding: "json", content: `{"x":${String(x)}}` } });
    expect(render(opaque(1), opaque(2))).toEqual({ replace: { "/net/extra": { x: 1 } } });
    expect(render(opaque(1), {})).toEqual({ update: { "/net/extra": { x: 1 } } });
  });

  it("deletes by name what belongs to another case, since gNMI knows no choices", () => {
    expect(render({ size: 5 }, { seconds: 60 })).toEqual({ delete: ["/net/seconds"], update: { "/net/size": 5 } });
  });

  it("case 42, case 80: one request is about one origin, a field of the prefix", () => {
    const { request } = setFor({ hostname: "r1" }, {}, { origin: "rfc7951", target: "r1" });
    expect(request.prefix).toEqual({ origin: "rfc7951", target: "r1", elem: [] });
    expect(request.update[0]?.path).toEqual({
      origin: "",
      target: "",
      elem: [
        { name: "plan-net:net", key: new Map() },
        { name: "hostname", key: new Map() },
      ],
    });
    expect(setFor({ hostname: "r1" }, {}).request.prefix.origin).toBe("");
  });

  it("refuses a key that every target takes for all entries", () => {
    const observed = { vrf: [{ name: "*" }, { name: "a" }] };
    const result = renderGnmiSet(net(observed), operationsFor({ vrf: [{ name: "a" }] }, observed));
    expect(problemsOf(result)).toEqual(["path-not-expressible /plan-net:net/vrf[name='*']"]);
  });

  it("shows secrets in clear only through the callback, also those of a list that is set whole", () => {
    const sealed = (hmac: string): object => ({ keyId: "k1", hmac });
    const [before, after] = [{ dns: [sealed("aa")] }, { dns: [sealed("aa"), sealed("bb")] }];
    const operations = operationsFor(after, before);
    expect(problemsOf(renderGnmiSet(net(before), operations))).toEqual([
      "sealed-value /plan-net:net/dns[.='k1:aa']",
      "sealed-value /plan-net:net/dns[.='k1:bb']",
    ]);
    expect(render(after, before, { reveal: ({ hmac }) => `clear ${hmac}` })).toMatchObject({
      replace: { "/net/dns": ["clear aa", "clear bb"] },
    });
  });
});
