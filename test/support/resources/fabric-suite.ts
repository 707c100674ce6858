/** The fabric samples on one module set. Its golden file lists those that are refused, and the configuration of the rest. */
import { readFileSync, writeFileSync } from "node:fs";
import { beforeAll, describe, expect, test } from "vitest";
import { documentText } from "../../../services/discovery/document-text.ts";
import { testSeed } from "../seed.ts";
import { missingYanglintProgram } from "../yanglint.ts";
import { RUNS } from "./edits/edit-suite.ts";
import { SampleEdits } from "./edits/sample-edits.ts";
import { Tally } from "./edits/tally.ts";
import { changesOf, newFindings, refusalOf, specOf } from "./edits/trial.ts";
import { fabricSamples } from "./fabric-samples.ts";
import { type FamilyCase, xmlOf } from "./family-suite.ts";
import { ResourceLab, resource } from "./lab.ts";
import { compileSet, yanglintErrors } from "./module-set.ts";
import { policyService } from "./samples.ts";

const EDITED = [
  "CommunityList",
  "ASPathList",
  "RoutingPolicy",
  "ACL",
  "StaticRoute",
  "ISIS",
  "BGPGroup",
  "BGPPeer",
  "BGPDynamicPeer",
  "EVPNInstance",
];
/** With one member, all and any are the same. The EVI of a created instance follows its VNI. */
const LOSSY = ["CommunityList.match", "EVPNInstance.evi"];
const documentOf = ({ kind, name, spec }) => resource(kind, name, spec);

export function fabricSuite(set: FamilyCase): void {
  describe("fabric", () => {
    let empty, full, imported;
    const [samples, refused] = [[], []];
    beforeAll(async () => {
      empty = new ResourceLab(await compileSet(set));
      if (set.family !== "ietf") await empty.put(policyService(set.family));
      if (set.family === "iosxe")
        await empty.configure({ "/native/router/bgp[id='65001']/bgp/default/ipv4-unicast": false });
      empty.forgetServices();
      full = empty;
      for (const sample of fabricSamples(set.family)) {
        const next = full.fork();
        const refusal = await refusalOf(next, [documentOf(sample)]);
        if (refusal === undefined) {
          full = next;
          samples.push(sample);
        } else refused.push(`# ${sample.name}: ${refusal.split("\n")[0].replace(/^.*on r1: /u, "")}\n`);
      }
      imported = full.fork();
      imported.load(full.tree());
    });

    test("each sample is refused or gives the expected, valid configuration", () => {
      const file = new URL(`../../golden/resources/fabric/${set.golden ?? set.title}.txt`, import.meta.url);
      if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, refused.join("") + full.text());
      expect(refused.join("") + full.text()).toBe(readFileSync(file, "utf8"));
      expect(newFindings(empty, full, set)).toEqual([]);
    });

    test("one put of all gives the same lines, and a second put changes nothing", async () => {
      const [again, together] = [full.fork(), empty.fork()];
      for (const sample of samples) {
        await again.put([documentOf(sample)]);
        expect(again.text(), sample.name).toBe(full.text());
      }
      expect(await refusalOf(together, samples.map(documentOf))).toBeUndefined();
      const text = together.text();
      expect(text.split("\n").sort()).toEqual(full.text().split("\n").sort());
      await together.put(samples.map(documentOf));
      expect(together.text()).toBe(text);
    });

    test.each(["first", "last"])("removal from the %s on keeps the rest valid and leaves nothing", (start) => {
      const lab = full.fork();
      const groupsLast = samples.toSorted((a, b) => Number(a.kind === "BGPGroup") - Number(b.kind === "BGPGroup"));
      for (const { name } of start === "first" ? groupsLast : samples.toReversed()) {
        lab.remove(name);
        expect(newFindings(empty, lab, set), name).toEqual([]);
      }
      expect(lab.text()).toBe(empty.text());
    });

    test("all is discovered as portable, and adoption changes nothing", async () => {
      const lab = imported.fork();
      const { proved, skipped } = await lab.discover();
      expect([...skipped, ...proved.filter(({ obstacles, name }) => obstacles && name !== "edge")]).toEqual([]);
      await lab.put(proved.map((draft, at) => documentText(draft, `s${at}`, ["r1"])).join("---\n"));
      expect(lab.text()).toBe(full.text());
    });

    if (set.family !== "ietf")
      test("the copy of a discovered peer is one equal neighbor in the same group", async () => {
        const members = (await imported.discover({ kinds: ["BGPPeer"] })).proved
          .map(specOf)
          .filter(({ group }) => group);
        expect(members).not.toEqual([]);
        for (const spec of members) {
          const lab = imported.fork();
          await lab.put([resource("BGPPeer", "copy", { ...spec, address: "10.99.0.1" })]);
          const paths = changesOf(imported, lab).flatMap(({ path, after }) => (after?.kind === "order" ? [] : path));
          const originals = [...imported.desired.items.keys()].filter(
            (path) => /neighbor\[[\w-]+='([^']+)'/u.exec(path)?.[1] === spec["address"],
          );
          expect(paths.sort()).toEqual(originals.map((path) => path.replace(spec["address"], "10.99.0.1")).sort());
        }
      });

    if (set.family !== "ietf")
      test("a group cannot leave its members", () => {
        expect(() => full.fork().remove(samples.find(({ spec }) => spec.group).spec.group)).toThrow(
          "inherits its settings",
        );
      });

    test("edits keep the laws", async () => {
      const [edits, tally] = [
        new SampleEdits({ ...set, ranksHops: set.family !== "junos", lossy: LOSSY }, samples, empty, imported),
        new Tally(),
      ];
      for (const kind of EDITED.filter((each) => samples.some((sample) => sample.kind === each)))
        for (let run = 0; run < Math.max(RUNS, 1); run += 1)
          await edits.run(kind, `${testSeed()} ${run}`, tally, RUNS === 0);
      if (RUNS > 0) process.stdout.write(tally.report(set.title));
      if (tally.violations().length > 0) expect.fail(`seed ${testSeed()}\n${tally.violations().join("\n")}`);
      expect(tally.counts.refused).toBeLessThan(tally.counts.exact + tally.counts.warned);
    });

    if (set.yanglint !== "cannot-load" && set.yanglintModules === undefined)
      test.skipIf(missingYanglintProgram() !== undefined)("yanglint accepts it", async () => {
        const lab = empty.fork();
        await lab.put(samples.map((each) => documentOf({ ...each, spec: { ...each.spec, password: undefined } })));
        expect(await yanglintErrors(set, xmlOf(lab.tree()), set.yanglint ?? "config")).toBe("");
      });
  });
}
