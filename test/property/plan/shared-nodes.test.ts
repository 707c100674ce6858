/** Equal nodes may be one object. Results are the same on fully shared and on unshared trees. */
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { writeContent } from "../../../codec/json/content-writer.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { revalidate } from "../../../model/validation/revalidate.ts";
import { validateTree } from "../../../model/validation/validate-tree.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { plannedCommands } from "../../../plan/cli/planned-commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { nodePatternOf } from "../../../plan/device/profile/node-patterns.ts";
import { sealSecrets } from "../../../plan/device/secrets/seal-secrets.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import { ConfigChange } from "../../../resources/effects/config-change.ts";
import { familyFor } from "../../../services/resources/device-family.ts";
import { findMentions } from "../../../resources/references/mentions.ts";
import { configText } from "../../../simulator/protocols/netconf/config-text.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { RESOURCE_MODULES, compileSet } from "../../support/resources/module-set.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";
import { fullyShared, unshared } from "../../support/shared-trees.ts";

async function expectIndependentOfSharing(trees, result): Promise<void> {
  // A counterexample shows the data, not the whole schema.
  const tree = trees.map((each) => ({ ...each, [fc.toStringMethod]: () => writeContent(each).text }));
  await fc.assert(
    fc.property(tree, tree, (before, after) => {
      expect(result(...fullyShared(before, after))).toEqual(result(...unshared(before, after)));
    }),
    { numRuns: runCount(40, 2000), seed: testSeed() },
  );
}

test.for([
  ["frr", "address-family ipv4 unicast", ["ip ospf cost 5", "ip address 192.0.2.1/24"]],
  ["cisco-ios-cli", "address-family ipv4", ["vrf forwarding RED", "ip address 192.0.2.1 255.255.255.0"]],
  ["arista-eos-cli", "address-family ipv4", ["vrf RED", "ip address 192.0.2.1/24"]],
])("the commands for %s", async ([name, family, portLines]) => {
  const { read } = await cliModel(name);
  const port = (id) =>
    fc.subarray(["description x", ...portLines]).map((lines) => [`interface Loopback${id}`, ...lines].join("\n "));
  const ofPeers = (line) => [1, 2].map((id) => `neighbor 198.51.100.${id} ${line}`);
  const bgp = fc
    .tuple(fc.subarray(ofPeers("description x")), fc.subarray(ofPeers("route-map OUT out")))
    .map(([lines, policies]) =>
      ["router bgp 1", ...ofPeers("remote-as 2"), ...lines, [family, ...policies].join("\n  ")].join("\n "),
    );
  const config = fc.tuple(port(1), port(2), bgp).map((blocks) => read(blocks.join("\n")));
  await expectIndependentOfSharing(config, (before, after) => valueOf(plannedCommands(before, after)));
});

test("the changed nodes behind an effect", async () => {
  const paths = [join(import.meta.dirname, "../../support/resources/modules/srlinux")];
  const schema = await compileSet({ paths, implement: RESOURCE_MODULES.srlinux });
  const port = (name) => fc.constantFrom("enable", "disable").map((state) => ({ name, "admin-state": state }));
  const config = fc
    .tuple(port("ethernet-1/1"), port("ethernet-1/2"))
    .map((ports) => jsonTree(schema, { "srl_nokia-interfaces:interface": ports }));
  await expectIndependentOfSharing(
    config,
    (before, after) => new ConfigChange(familyFor(schema), before, after).of("Interface").differences,
  );
});

describe("in a YANG configuration", () => {
  const text = `module m { yang-version 1.1; namespace "urn:m"; prefix m;
    list vrf { key name; unique token; leaf name { type string; } leaf token { type string; }
      leaf own { type leafref { path "../name"; } }
      list acl { key name; ordered-by user; must "name != ../name"; leaf name { type string; }
        leaf next { when "../../name = 'a'"; type leafref { path "../../acl/name"; } } } } }`;
  const schema = valueOf(compileYang([{ name: "m", text }], { implement: "all", features: "all" }));
  const name = fc.constantFrom("a", "b");
  const names = fc.shuffledSubarray(["a", "b"], { minLength: 1 });
  const acl = fc.tuple(names, name).map(([all, next]) => all.map((each) => ({ name: each, next })));
  const content = fc.record({ token: name, own: name, acl }, { requiredKeys: [] });
  const config = fc.array(content, { minLength: 1, maxLength: 2 }).map(([one, two = one]) =>
    jsonTree(schema, {
      "m:vrf": [
        { name: "a", ...one },
        { name: "b", ...two },
      ],
    }),
  );
  const pathsOf = (items) => items.map(({ path }) => formatInstancePath(path));

  test("findings", async () => {
    await expectIndependentOfSharing(config, (before, after) => [
      validateTree(after),
      revalidate(after, before).findings,
    ]);
  });

  test("operations, their order and their result", async () => {
    await expectIndependentOfSharing(config, (observed, goal) => {
      const compared = compare(goal, observed, { defaultsMode: "explicit" });
      const { operations } = orderOperations(schema, compared.operations, { observed, softReferences: [] });
      return [pathsOf(operations), itemsOf(applyOperations(observed, operations))];
    });
  });

  test("encodings and encrypted secrets", async () => {
    const seal = ({ type }, path) => ({ kind: "sealed", type, keyId: "k", hmac: formatInstancePath(path) });
    const sealing = { isSecret: (node) => node.name === "token", seal };
    await expectIndependentOfSharing(config, (tree) => [
      writeContent(tree).text,
      configText(tree),
      itemsOf(sealSecrets(tree, sealing)),
    ]);
  });

  test("the mentions of an object", async () => {
    const sought = { kind: "ACL", name: "a", definition: [nodePatternOf("/m:vrf[name='a']/acl[name='a']")] };
    await expectIndependentOfSharing(config, (tree) => pathsOf(findMentions(tree, [sought]).get(sought) ?? []));
  });
});
