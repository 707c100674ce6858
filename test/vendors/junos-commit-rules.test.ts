/** What the Junos mappings write, against Juniper's commit rules. See docs/development/design/families.md. */
import { existsSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { KINDS } from "../../resources/families.ts";
import { type Verdict, checkRules } from "../support/resources/commit-rules/check-rules.ts";
import { CONFLICTS, deviceWithoutConflict } from "../support/resources/commit-rules/conflicts.ts";
import { refusalOf } from "../support/resources/edits/trial.ts";
import { fabricSamples } from "../support/resources/fabric-samples.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";
import { type Sample, policyService, samplesFor } from "../support/resources/samples.ts";
import { JUNOS_PLATFORMS } from "./junos-platforms.ts";

const example = (path: string): string => readFileSync(new URL(`../../examples/${path}`, import.meta.url), "utf8");
const evpnFabric = example("evpn/fabric.yaml");
/** With the first value of each pool. */
const tenant = example("evpn/tenant.yaml")
  .replaceAll('allocate("tenant-vnis", "routed")', "10000")
  .replaceAll('allocate("tenant-vnis")', "10001")
  .replaceAll('allocate("tenant-vlans")', "100")
  .replaceAll('allocate("tenant-subnets")', '"10.128.0.0/24"');

/** Each with its device as r1. */
const EXAMPLES = {
  "an eBGP spine": example("fabric/fabric.yaml").replaceAll("spine2", "r1"),
  "an eBGP leaf": example("fabric/fabric.yaml").replaceAll("leaf3", "r1"),
  "an EVPN spine": evpnFabric
    .replaceAll("spine1", "r1")
    .replace("ethernet-1/, loopback: system0", "et-0/0/, loopback: lo0"),
  "an EVPN leaf": `${evpnFabric}---\n${tenant}`.replaceAll("leaf2", "r1"),
};

const documentOf = ({ kind, name, spec }: Sample): object => resource(kind, name, spec);

/** The sample, and the sample without each optional field. */
function variantsOf(sample: Sample): Sample[] {
  const specs = Object.keys(sample.spec).map((field) => ({ ...sample.spec, [field]: undefined }));
  const valid = specs.filter((spec) => KINDS.get(sample.kind).schema.safeParse(spec).success);
  return [sample, ...valid.map((spec) => ({ ...sample, spec }))];
}

const violations = (verdicts: readonly Verdict[]): string[] =>
  verdicts.filter(({ holds }) => holds === false).map(({ statement, message }) => `${statement}: ${message}`);

for (const [platform, set] of Object.entries(JUNOS_PLATFORMS))
  describe.skipIf(!set.paths.every((path) => existsSync(path)))(platform, () => {
    let empty: ResourceLab;
    const checked: Verdict[][] = [];
    const refused: string[] = [];

    function check(lab: ResourceLab, title: string): void {
      const verdicts = checkRules(lab.tree());
      checked.push(verdicts);
      expect.soft(violations(verdicts), title).toEqual([]);
    }

    beforeAll(async () => {
      empty = new ResourceLab(await compileSet(set));
    });
    afterAll(() => {
      const rules = (isCounted: (verdict: Verdict) => boolean): number =>
        new Set(
          checked
            .flat()
            .filter(isCounted)
            .map(({ rule }) => rule),
        ).size;
      const counts = [
        `${checked.length} configurations`,
        `${rules(() => true)} rules apply`,
        `${rules(({ holds }) => holds === undefined)} not evaluable`,
        `${rules(({ holds }) => holds === false)} violated`,
      ];
      process.stdout.write([`${platform}: ${counts.join(", ")}`, ...refused, ""].join("\n"));
    });

    test.for([samplesFor, fabricSamples])("each resource commits, as does its removal: set %#", async (samples) => {
      let lab = empty.fork();
      await lab.put(policyService("junos"));
      const accepted: Sample[] = [];
      for (const sample of samples("junos")) {
        const [first, ...others] = variantsOf(sample).map((each) => ({ variant: each, next: lab.fork() }));
        for (const { variant, next } of others)
          if ((await refusalOf(next, [documentOf(variant)])) === undefined) check(next, JSON.stringify(variant));
        const refusal = await refusalOf(first.next, [documentOf(sample)]);
        if (refusal !== undefined) {
          refused.push(`  refused: ${refusal.split("\n")[0]}`);
          continue;
        }
        lab = first.next;
        accepted.push(sample);
        check(lab, sample.name);
      }
      for (const variant of accepted.flatMap((sample) => variantsOf(sample).slice(1))) {
        const edited = lab.fork();
        if ((await refusalOf(edited, [documentOf(variant)])) === undefined)
          check(edited, `edit to ${JSON.stringify(variant)}`);
      }
      // These cannot leave their members.
      const isHolder = ({ kind }: Sample): number => Number(kind === "BGPGroup" || kind === "EVPNInstance");
      for (const order of [accepted.toReversed(), accepted.toSorted((a, b) => isHolder(a) - isHolder(b))]) {
        const shrinking = lab.fork();
        for (const { name } of order) {
          shrinking.remove(name);
          check(shrinking, `removal of ${name}`);
        }
      }
    });

    test.for(Object.entries(EXAMPLES))(
      "%s of the examples commits, with load balancing",
      async ([title, text], { skip }) => {
        skip(platform.startsWith("EX") && title === "an EVPN leaf", "the modules have no MAC-VRF");
        const lab = empty.fork();
        expect(await refusalOf(lab, text)).toBeUndefined();
        check(lab, title);
        expect(lab.text()).toMatch(/load-balance per-packet.*forwarding-table export tenure-ecmp/su);
      },
    );

    test.for(CONFLICTS.map((each) => [each.title, each] as const))(
      "Tenure refuses a put, and Juniper its result, if %s",
      async ([, { document, obstacle }], { skip }) => {
        const device = await deviceWithoutConflict(empty.tree().schema);
        const obstructed = device.fork();
        await obstructed.configure(obstacle).catch(() => skip("the modules lack the statement"));
        expect(await refusalOf(obstructed, [document])).toContain("Junos does not commit");

        await device.put([document]);
        device.forgetServices();
        await device.configure(obstacle);
        const known = violations(checkRules(obstructed.tree()));
        expect(violations(checkRules(device.tree())).filter((each) => !known.includes(each))).not.toEqual([]);
      },
    );
  });
