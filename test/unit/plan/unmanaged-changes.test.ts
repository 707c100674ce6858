import { expect, test } from "vitest";
import {
  isCausedBy,
  stillCompared,
  unmanagedChanges,
  unmanagedFingerprints,
} from "../../../plan/device/scope/unmanaged-changes.ts";
import { reply, scopeSchema, sys } from "../../support/scope-model.ts";

function fingerprints(xml: string, reserved: readonly string[]) {
  const tree = reply(sys(xml))();
  const texts = tree.unmanagedContent?.texts ?? [];
  return unmanagedFingerprints({ tree, unmanaged: tree.unmanaged }, texts, { reserved }, (content) => content);
}

function changes(before: string, after: string, reserved: readonly string[] = []) {
  const found = unmanagedChanges(fingerprints(before, reserved), fingerprints(after, reserved));
  return found.map(({ change, path, reason }) => `${change} ${path} ${reason}`);
}

test.each([
  ["<extra>a</extra>", "<extra>a</extra><host>b</host>", []],
  ["<extra>a</extra>", "<extra>b</extra>", ["changed /box:sys/extra unknown-node"]],
  ["<mtu>1</mtu>", "<mtu>2</mtu>", ["changed /box:sys/mtu invalid-value"]],
  ["<mtu>1500</mtu>", "<mtu>2</mtu>", ["added /box:sys/mtu invalid-value"]],
  ["<extra>a</extra>", "", ["deleted /box:sys/extra unknown-node"]],
])("from %s to %s", (before, after, expected) => {
  expect(changes(before, after)).toEqual(expected);
});

test("a reserved subtree is exempt", () => {
  const [before, after] = ["<log><extra>a</extra></log>", "<log><extra>b</extra></log>"];
  expect(changes(before, after)).toHaveLength(1);
  expect(changes(before, after, ["/box:sys/log"])).toEqual([]);
});

test.each([
  ["/box:sys/rule[name='a']", "/box:sys/rule[name='a']/extra", "added", true],
  ["/box:sys/rule[name='a']", "/box:sys/rule[name='b']/extra", "added", false],
  ["/box:sys/rule[name='a']", "/box:sys/extra", "added", false],
  ["/box:sys/host", "/box:sys/extra", "added", true],
  ["/box:sys/host", "/box:sys/extra", "changed", false],
] as const)("a write of %s explains that %s is %s: %s", (written, path, change, expected) => {
  expect(isCausedBy(new Set([written]), { path, reason: "unknown-node", change })).toBe(expected);
});

test("a written leaf does not explain a list with a secret key beside it", () => {
  const added = { path: "/box:sys/community", reason: "secret-key", change: "added" } as const;
  expect(isCausedBy(new Set(["/box:sys/host"]), added)).toBe(false);
});

test.each([
  ["community", true],
  ["rule", false],
])("the entries of %s have the same fingerprint in another order: %s", (list, isSame) => {
  const path = `/box:sys/${list}`;
  const read = { tree: reply(sys(""))(), unmanaged: [{ path, reason: "secret-key", message: "" }] } as const;
  const [one, other] = [
    ["a", "b"],
    ["b", "a"],
  ].map((entries) => {
    const texts = entries.map((text) => ({ path, text }));
    return unmanagedFingerprints(read, texts, { reserved: [] }, (content) => content);
  });
  expect(unmanagedChanges(one!, other!).length === 0).toBe(isSame);
});

const EXTRA = { path: "/box:sys/log/extra", reason: "unknown-node", message: "" } as const;

test.each([
  ["reserved", { reserved: ["/box:sys/log"] }, 0],
  ["of another model", { excludedModules: ["box"] }, 0],
  ["volatile, so listed without a fingerprint", { unmanaged: [EXTRA] }, 0],
  ["deleted", { reserved: ["/box:sys/rule"], excludedModules: ["box-view"] }, 1],
])("an accepted node that is now %s", (_name, given, count) => {
  const { reserved, ...report } = { reserved: [], unmanaged: [], excludedModules: [], ...given };
  const accepted = fingerprints("<log><extra>a</extra></log>", []);
  expect(stillCompared(accepted, [], report, { schema: scopeSchema, quirks: { reserved } })).toHaveLength(count);
});
