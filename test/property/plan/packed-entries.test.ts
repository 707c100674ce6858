/** Each walk that skips packed entries, against the same walk of a tree without any. */
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { parseGoal } from "../../../codec/device-goal.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { walkTree } from "../../../model/tree.ts";
import { plainValue } from "../../../model/value.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { isSameTree } from "../../../plan/apply/same-tree.ts";
import { compareGoal } from "../../../plan/device/compare-device.ts";
import { isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { plainDevice } from "../../../plan/device/device-words.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { DesiredScope } from "../../../plan/device/scope/desired-scope.ts";
import { sealSecrets } from "../../../plan/device/secrets/seal-secrets.ts";
import { withoutReserved } from "../../../plan/device/without-nodes.ts";
import { findManagementPath } from "../../../plan/management-path.ts";
import { leafInstances } from "../../../plan/order/leaf-instances.ts";
import { planDevice } from "../../../plan/section/plan-device.ts";
import { changeTarget } from "../../../plan/target.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { type ValidationRecord, revalidate, shareValidation } from "../../../model/validation/revalidate.ts";
import { pair } from "../../support/arbitrary-pair.ts";
import { openedEntries, packed, unpacked } from "../../support/packed-trees.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const profile = standardProfile("netconf");

function walks(one, two, pick: number) {
  const nodes = [...walkTree(one), ...walkTree(two)].flatMap(({ node: { schema } }) => [
    schema,
    ...(schema.keys ?? []),
  ]);
  const chosen = nodes[pick % nodes.length];
  const path = chosen?.schemaPath ?? "/";
  const quirks = { ...profile.quirks, secrets: [{ path, returned: "opaque" }], prunedWhenEmpty: [path] };
  const seal = ({ type }) => ({ kind: "sealed", type, keyId: "k", hmac: "00" });
  return [
    ["explicit", "trim", "report-all"].map((defaultsMode) =>
      [two, one].map((other) => {
        const { operations, findings } = compareGoal(one, other, { defaultsMode, device: { ...plainDevice, quirks } });
        return [operations.map((each) => `${each.op} ${formatInstancePath(each.path)}`), findings];
      }),
    ),
    isSameTree(one, two),
    itemsOf(sealSecrets(one, { isSecret: (node) => node === chosen, seal })),
    itemsOf(withoutReserved(one, { reserved: [path] })),
    new DesiredScope({ ...profile, quirks }, [], [one]).nodes,
    chosen?.type && [...leafInstances(one, chosen)],
  ];
}

test("comparing, redacting, scoping and searching give the same results", async () => {
  await fc.assert(
    fc.property(pair(["set", "unknown"]), fc.nat(), (trees, pick) => {
      const [one, two] = trees.map((each) => packed(each));
      expect(walks(one, two, pick)).toEqual(walks(unpacked(one), unpacked(two), pick));
    }),
    { numRuns: runCount(200, 4000), seed: testSeed() },
  );
});

const MODULE = `module m { yang-version 1.1; namespace "urn:m"; prefix m;
  list interface { key name; leaf name { type string; } leaf note { type string; } leaf token { type string; }
    leaf mtu { type uint16; must ". > 67"; } leaf peer { when "../mtu"; type leafref { path "/interface/name"; } }
    choice speed { leaf fixed { type uint8; default 1; } leaf-list offered { type uint8; default 2; } } } }`;
const schema = valueOf(compileYang([{ name: "m", text: MODULE }], { implement: "all", features: "all" }));
const treeOf = (entries) => packed(valueOf(parseGoal(schema, JSON.stringify({ "m:interface": entries }))));

test.each([{ token: "x" }, { note: "$6$abcdef" }, { note: "ftp://a:b@c" }, { note: "a\n-----BEGIN PRIVATE KEY-----" }])(
  "a possible secret is found in a packed entry: %j",
  (leaf) => {
    const isSecret = (node, text) => isSecretLeaf(profile, node, text);
    const seal = vi.fn(({ type }) => ({ kind: "sealed", type, keyId: "k", hmac: "00" }));
    sealSecrets(treeOf([{ name: "a", ...leaf }]), { isSecret, seal });
    expect(seal).toHaveBeenCalledOnce();
  },
);

test.each([
  ["192.0.2.1", "192.0.2.1/24"],
  ["2001:db8::1", "2001:0DB8:0::1/64"],
  ["::1", "::1"],
])("the management address %s is found in a packed entry", (address, note) => {
  const hints = { userLeafs: [], softReferences: [] };
  expect(findManagementPath(treeOf([{ name: "a", note }]), { address, user: "u" }, hints).missing).toEqual([]);
});

test.each([{ fixed: 1, "@fixed": { "tenure:origin": "unknown" } }, { offered: [2] }])(
  "a default that may be only reported is compared in equal entries too: %j",
  (leafs) => {
    const tree = treeOf([{ name: "a", ...leafs }]);
    expect(walks(tree, tree, 0)).toEqual(walks(unpacked(tree), unpacked(tree), 0));
  },
);

test("planning one leaf of a validated configuration unpacks one entry", () => {
  const entries = Array.from({ length: 200 }, (_, at) => ({ name: `e${at}`, mtu: 1500, peer: "e0" }));
  const [earlier, tree, record] = [treeOf(entries), treeOf(entries), {} satisfies ValidationRecord];
  for (const each of [earlier, tree]) shareValidation(each, record);
  revalidate(earlier);
  const put = [{ kind: "leaf", path: "/m:interface[name='e7']/mtu", value: plainValue("uint16", "9"), origin: "set" }];
  const change = { put, remove: [] };
  const plan = withoutPauses(
    planDevice({
      ...{ direction: "change", paths: [], allowDeleteUnmanaged: [], attributions: [], protocol: "netconf" },
      ...{ profile, device: { ...plainDevice, quirks: profile.quirks }, access: { address: "192.0.2.1", user: "u" } },
      ...{ observed: { tree, basicMode: "explicit" }, goalBefore: tree, change, readChange: changeReader(profile) },
      goalAfter: packed(changeTarget(tree, change), tree),
      seal: (each) => sealSecrets(each, { isSecret: ({ name }) => name === "token" }),
    }),
  );
  expect([plan.operations.length, plan.findings[0].code]).toEqual([1, "must-false"]);
  expect(openedEntries(tree.roots)).toEqual(["m:interface[name='e7']"]);
});
