/** Every kind is created and validated on each release. A golden file lists the samples that the release refuses. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Schema } from "../../model/schema.ts";
import { newFindings, refusalOf } from "../support/resources/edits/trial.ts";
import { ResourceLab } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";
import { expectRebuild } from "../support/resources/rebuild.ts";
import { surveyOf } from "../support/resources/survey.ts";
import { vendorPath } from "./recordings.ts";
import { RELEASES } from "./releases.ts";

const ROUTED_TENANT = `
kind: VRF
name: blue
targets: [r1]
spec: { name: blue, routeDistinguisher: "192.0.2.1:20", importTarget: "64500:20", exportTarget: "64500:20" }
---
kind: EVPNInstance
name: blue-l3
targets: [r1]
spec: { vrf: blue, vni: 5020 }
`;

for (const release of RELEASES) {
  const paths = release.paths.map(vendorPath);
  const compile = (): Promise<Schema> => compileSet({ ...release, paths });

  describe.skipIf(!paths.every((path) => existsSync(path)))(release.title, () => {
    test("each sample is valid and reads back, or is refused by field", async () => {
      const { created, refusals, faults } = await surveyOf(await compile(), release);
      const kinds = [...new Set(created.map(({ kind }) => kind))].sort();
      const text = [`# Created: ${kinds.join(", ")}`, ...refusals, ""].join("\n");
      const name = release.title.toLowerCase().replaceAll(" ", "-");
      const file = new URL(`../golden/resources/releases/${name}.txt`, import.meta.url);
      if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, text);
      expect(faults).toEqual([]);
      expect(text).toBe(readFileSync(file, "utf8"));
    });

    if (release.family !== "junos") return;

    test("a routed VNI is created on an empty device", async () => {
      const empty = new ResourceLab(await compile());
      const lab = empty.fork();
      expect(await refusalOf(lab, ROUTED_TENANT)).toBeUndefined();
      expect(newFindings(empty, lab, release)).toEqual([]);
      expect(lab.text()).toMatch(/irb-symmetric-routing vni .?5020/u);
    });

    test.for([true, false])("its copy has irb-symmetric-routing only if the original has: %s", async (isSymmetric) => {
      const lab = new ResourceLab(await compile());
      await lab.put(ROUTED_TENANT.split("---")[0]);
      const evpn = "/configuration/routing-instances/instance[name='blue']/protocols/evpn";
      await lab.configure({
        [`${evpn}/ip-prefix-routes/advertise`]: "direct-nexthop",
        [`${evpn}/ip-prefix-routes/encapsulation`]: "vxlan",
        [`${evpn}/ip-prefix-routes/vni`]: 5020,
        ...(isSymmetric && { [`${evpn}/irb-symmetric-routing/vni`]: 5020 }),
      });
      const { rebuilt, failures } = await expectRebuild(lab);
      expect(failures).toEqual([]);
      expect(rebuilt.text()).toBe(lab.text());
    });
  });
}
