/** On every family: a description has no effect, a correct reflector client has no warning, and no warning is repeated. */
import { beforeAll, expect, test } from "vitest";
import { formatInstancePath } from "../../model/path.ts";
import { hasChildren, walkTree } from "../../model/tree.ts";
import { effectMessages } from "../../services/resources/read-change.ts";
import { describePeer } from "../support/peer-suite.ts";
import { CI_SETS, missingSet } from "../support/resources/ci-sets.ts";
import { without } from "../support/resources/family-suite.ts";
import { emptyLab, importedLab } from "../support/resources/imported.ts";
import { type ResourceLab, resource } from "../support/resources/lab.ts";
import { policyService, samplesFor } from "../support/resources/samples.ts";

const effectsOf = (before: ResourceLab, after: ResourceLab): readonly string[] =>
  effectMessages(undefined, before.tree(), after.tree());

/** The description leafs that the modules have in the present entries and containers. */
function descriptionPaths(lab: ResourceLab): string[] {
  return [...walkTree(lab.tree())].flatMap(({ node, path }) => {
    const children = hasChildren(node) ? [...node.schema.children.values()] : [];
    const leaf = children.find(({ name, kind, config }) => name === "description" && kind === "leaf" && config);
    return leaf === undefined ? [] : `${formatInstancePath(path)}/${leaf.module}:description`;
  });
}

for (const set of CI_SETS)
  describePeer(set.family, missingSet(set), () => {
    const { family } = set;
    const samples = without(samplesFor(family), set.lacks ?? []);
    const documents = (edit = (spec) => spec) =>
      samples.map(({ kind, name, spec }) => resource(kind, name, edit(spec)));
    let empty: ResourceLab;
    let full: ResourceLab;
    beforeAll(async () => {
      empty = await emptyLab(family);
      full = empty.fork();
      await full.put([...policyService(family), ...documents()]);
    });

    test("adding, changing and deleting every description leaf has no effect", async () => {
      const paths = descriptionPaths(full);
      expect(paths.length).toBeGreaterThan(2);
      const described = async (text: string): Promise<ResourceLab> => {
        const lab = full.fork();
        await lab.configure(Object.fromEntries(paths.map((path) => [path, text])));
        return lab;
      };
      const first = await described("first");
      expect(effectsOf(full, first)).toEqual([]);
      expect(effectsOf(first, await described("second"))).toEqual([]);
      expect(effectsOf(first, full)).toEqual([]);
    });

    test.for(["other", undefined])("nor has the description %s in every document that has one", async (description) => {
      const lab = full.fork();
      await lab.put(documents((spec) => ("description" in spec ? { ...spec, description } : spec)));
      expect(lab.text()).not.toBe(full.text());
      expect(effectsOf(full, lab)).toEqual([]);
    });

    test("creating and removing an object of every kind gives each warning once", () => {
      const emptied = full.fork();
      emptied.remove(...full.state.services.keys());
      for (const [before, after] of [
        [empty, full],
        [full, emptied],
      ]) {
        const warnings = [...after.warnings, ...effectsOf(before, after)];
        // A LAG is also an interface.
        const facts = warnings.map((each) => each.replace(/^LAG /u, "interface "));
        expect(facts).toEqual([...new Set(facts)]);
      }
    });

    test.skipIf(family === "ietf").for([
      ["alone", undefined],
      ["with the settings of its group", "clients"],
    ])("a route reflector client %s has no warning, and an open external peer has one", async ([, group]) => {
      const client = { peerAs: 65001, routeReflectorClient: true, localAddress: "10.0.0.1" };
      const { spec: loopback } = samples.find(({ name }) => name === "loopback")!;
      const start = await importedLab(family, [
        ["Interface", loopback],
        ["BGP", { asn: 65001, routerId: "10.0.0.1" }],
        ...(group === undefined ? [] : [["BGPGroup", { name: group, ...client }] as const]),
      ]);
      const warningsOf = async (spec: object): Promise<string[]> => {
        const lab = start.fork();
        await lab.put([resource("BGPPeer", "peer", { address: "10.0.0.2", ...spec })]);
        expect(lab.status("peer")).toBe("consistent");
        expect(lab.text()).toContain("10.0.0.2");
        return [...lab.warnings, ...effectsOf(start, lab)];
      };
      expect(await warningsOf(group === undefined ? client : { group })).toEqual([]);
      expect(await warningsOf({ peerAs: 65002 })).toEqual([
        expect.stringMatching(/\(new session\), used by peer 10.0.0.2 \(ipv4 in\): now accepts any/u),
        expect.stringMatching(/\(new session\), used by peer 10.0.0.2 \(ipv4 out\): now advertises any/u),
      ]);
    });
  });
