import { describe, expect, it } from "vitest";
import { formatJson } from "../../../codec/json/json-value.ts";
import type { Operation } from "../../../plan/operation.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import { renderYangPatch } from "../../../plan/render/render-yang-patch.ts";
import type { SecretOptions } from "../../../plan/render/reveal.ts";
import { problemsOf, valueOf } from "../../support/results.ts";
import { operationsFor, schema } from "./plan-model.ts";

type Edit = { readonly [member: string]: unknown };

function patchOf(operations: readonly Operation[], options: SecretOptions = {}): unknown {
  const patch = valueOf(renderYangPatch(schema, operations, { patchId: "plan-1/r1", ...options }));
  return JSON.parse(formatJson(patch, { layout: "compact" }));
}

/** The edits without their ids; targets, points and values as they stand below `/plan-net:net`. */
function edits(desired: object, observed: object, options: SecretOptions = {}): readonly Edit[] {
  const { operations } = orderOperations(schema, operationsFor(desired, observed));
  const document = patchOf(operations, options) as {
    readonly "ietf-yang-patch:yang-patch": { readonly edit: readonly Edit[] };
  };
  return document["ietf-yang-patch:yang-patch"].edit.map(
    ({ "edit-id": _id, ...edit }) =>
      JSON.parse(JSON.stringify(edit).replaceAll("/plan-net:net/", "").replaceAll('"plan-net:', '"')) as Edit,
  );
}

describe("YANG Patch", () => {
  it("is one document whose edits stand in plan order and are named by their place in it", () => {
    const operations = operationsFor({ hostname: "r1", quiet: [null] }, {});
    expect(patchOf(operations)).toEqual({
      "ietf-yang-patch:yang-patch": {
        "patch-id": "plan-1/r1",
        edit: [
          {
            "edit-id": "1",
            operation: "merge",
            target: "/plan-net:net/hostname",
            value: { "plan-net:hostname": "r1" },
          },
          {
            "edit-id": "2",
            operation: "merge",
            target: "/plan-net:net/quiet",
            value: { "plan-net:quiet": [null] },
          },
        ],
      },
    });
  });

  it("case 85: edits that need each other stand in the order in which they do, in the one patch that is carried out whole", () => {
    const before = { interface: [{ name: "e0", vrf: "red" }], vrf: [{ name: "red" }] };
    const after = { interface: [{ name: "e0", vrf: "blue" }], vrf: [{ name: "blue" }] };
    expect(edits(after, before)).toEqual([
      { operation: "merge", target: "vrf=blue", value: { vrf: [{ name: "blue" }] } },
      { operation: "merge", target: "interface=e0/vrf", value: { vrf: "blue" } },
      { operation: "remove", target: "vrf=red" },
    ]);
  });

  it("case 59: a create is a merge, since a default in use may count as existing data", () => {
    expect(edits({ interface: [{ name: "e0", mtu: 9000 }] }, { interface: [{ name: "e0" }] })).toEqual([
      { operation: "merge", target: "interface=e0/mtu", value: { mtu: 9000 } },
    ]);
  });

  it("case 52: a delete is a remove, which does not fail where the node is gone; case 68: one for a list and its entries", () => {
    expect(edits({}, { hostname: "r1" })).toEqual([{ operation: "remove", target: "hostname" }]);
    const group = { "object-group": [{ name: "L", member: [{ address: "e1" }, { address: "e2" }] }] };
    expect(edits({}, group)).toEqual([{ operation: "remove", target: "object-group=L" }]);
  });

  it("case 56, case 57: values of a leaf-list go and come one by one", () => {
    expect(edits({ dns: ["18", "25", "34"] }, { dns: ["1", "18", "25"] })).toEqual([
      { operation: "remove", target: "dns=1" },
      { operation: "merge", target: "dns=34", value: { dns: ["34"] } },
    ]);
  });

  it("case 60: an empty presence container is a value", () => {
    expect(edits({ interface: [{ name: "e0", ipv4: {} }] }, { interface: [{ name: "e0" }] })).toEqual([
      { operation: "merge", target: "interface=e0/ipv4", value: { ipv4: {} } },
    ]);
  });

  it("writes keys so that none of their characters means anything, and the empty key as the empty key", () => {
    const targets = (...names: readonly string[]): readonly unknown[] =>
      edits({}, { vrf: names.map((name) => ({ name })) }).map(({ target }) => target);
    expect(targets("eth0/1", "a,b=c", "é %", "")).toEqual([
      "vrf=",
      "vrf=a%2Cb%3Dc",
      "vrf=eth0%2F1",
      "vrf=%C3%A9%20%25",
    ]);
  });

  it("case 53, case 86: no target lacks a key, and the keys of a value are those of its target", () => {
    const [operation] = operationsFor({ interface: [{ name: "e0", mtu: 9000 }] }, { interface: [{ name: "e0" }] });
    const withoutKey = operation!.path.map((segment) =>
      segment.kind === "entry" ? { ...segment, keys: [] } : segment,
    );
    const broken = renderYangPatch(schema, [{ ...operation!, path: withoutKey }], { patchId: "p" });
    expect(problemsOf(broken)).toEqual(["path-missing-key /plan-net:net/interface"]);
    const [a] = operationsFor({ vrf: [{ name: "a" }] }, {});
    const [b] = operationsFor({ vrf: [{ name: "b" }] }, {});
    expect(patchOf([{ ...a!, path: b!.path }])).toEqual(patchOf([a!]));
  });

  it("inserts and moves entries of the user's order beside an anchor", () => {
    const desired = { rule: [{ name: "c" }, { name: "a" }, { name: "b" }, { name: "n", action: "drop" }] };
    expect(edits(desired, { rule: [{ name: "a" }, { name: "b" }, { name: "c" }] })).toEqual([
      { operation: "move", target: "rule=c", where: "first" },
      {
        operation: "insert",
        target: "rule=n",
        point: "rule=b",
        where: "after",
        value: { rule: [{ name: "n", action: "drop" }] },
      },
    ]);
    expect(edits({ search: ["b/c", "a"] }, { search: ["a"] })).toEqual([
      { operation: "insert", target: "search=b%2Fc", where: "first", value: { search: ["b/c"] } },
    ]);
  });

  it("replaces opaque content, and says where it has no form in JSON", () => {
    const opaque = (encoding: string, content: string): object => ({ extra: { encoding, content } });
    expect(edits(opaque("json", '{"x":1}'), opaque("json", '{"x":2}'))).toEqual([
      { operation: "replace", target: "extra", value: { extra: { x: 1 } } },
    ]);
    const xml = operationsFor(opaque("xml", '<extra xmlns="urn:tenure:test:plan-net"/>'), {});
    expect(problemsOf(renderYangPatch(schema, xml, { patchId: "p" }))).toEqual(["opaque-content /plan-net:net/extra"]);
  });

  it("does not send implied deletes", () => {
    expect(edits({ size: 5 }, { seconds: 60 })).toEqual([{ operation: "merge", target: "size", value: { size: 5 } }]);
  });

  it("shows secrets in clear only through the callback, and fingerprints for reading", () => {
    const sealed = { keyId: "k1", hmac: "aa" };
    const secret = operationsFor({ password: sealed }, {});
    expect(problemsOf(renderYangPatch(schema, secret, { patchId: "p" }))).toEqual([
      "sealed-value /plan-net:net/password",
    ]);
    const shown = (reveal: SecretOptions["reveal"]): readonly Edit[] =>
      edits({ password: sealed, dns: [sealed] }, {}, reveal === undefined ? {} : { reveal });
    expect(shown(() => "clear")).toEqual([
      { operation: "merge", target: "dns=clear", value: { dns: ["clear"] } },
      { operation: "merge", target: "password", value: { password: "clear" } },
    ]);
    const gone = edits({}, { password: sealed, dns: [sealed] }, { reveal: ({ hmac }) => `clear ${hmac}` });
    expect(gone.map(({ target }) => target)).toEqual(["dns=clear%20aa", "password"]);
    const untold = (): string => expect.fail("what goes is not revealed");
    expect(edits({}, { password: sealed }, { reveal: untold })).toEqual([{ operation: "remove", target: "password" }]);
    expect(shown("fingerprint")[1]).toMatchObject({ value: { password: "secret k1:aa" } });
  });
});
