/** Releases model the same statement differently. Each test changes the small modules as a release does. */
import { describe, expect, test } from "vitest";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { readModules } from "../../../simulator/simulator-config.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { refusalOf } from "../../support/resources/edits/trial.ts";
import { fabricSamples } from "../../support/resources/fabric-samples.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { expectRebuild } from "../../support/resources/rebuild.ts";
import { type FamilyName, policyService, samplesFor } from "../../support/resources/samples.ts";
import { add } from "../../support/resources/tenants.ts";
import { valueOf } from "../../support/results.ts";

async function labOn(family: FamilyName, pattern: RegExp, replacement: string): Promise<ResourceLab> {
  const modules = await readModules(ciSet(family).paths);
  const changed = modules.map((each) => ({ ...each, text: each.text.replace(pattern, replacement) }));
  expect(changed).not.toEqual(modules);
  return new ResourceLab(valueOf(compileYang(changed, { implement: "all", features: "all" })));
}

describe("before Junos 24.4, irb-symmetric-routing has no presence", () => {
  const SYMMETRIC = "irb-symmetric-routing";
  const targets = { importTarget: "64500:20", exportTarget: "64500:20" };
  const vrf = ["VRF", { name: "blue", routeDistinguisher: "192.0.2.1:20", ...targets }] as const;
  const router = async (): Promise<ResourceLab> => {
    const lab = await labOn("junos", /(?<=irb-symmetric-routing \{) presence "on";/u, "");
    await add(lab, [vrf]);
    return lab;
  };

  test("a routed VNI is created and removed", async () => {
    const lab = await router();
    const before = lab.text();
    await lab.put([resource("EVPNInstance", "routed", { vrf: "blue", vni: 5020 })]);
    expect(lab.text()).toMatch(/irb-symmetric-routing vni .?5020/u);
    lab.remove("routed");
    expect(lab.text()).toBe(before);
  });

  test.for([true, false])("the discovered files rebuild it only if the original has it: %s", async (isSymmetric) => {
    const lab = await router();
    const evpn = "/configuration/routing-instances/instance[name='blue']/protocols/evpn";
    await lab.configure({
      [`${evpn}/ip-prefix-routes/advertise`]: "direct-nexthop",
      [`${evpn}/ip-prefix-routes/encapsulation`]: "vxlan",
      [`${evpn}/ip-prefix-routes/vni`]: 5020,
      ...(isSymmetric && { [`${evpn}/${SYMMETRIC}/vni`]: 5020 }),
    });
    const { rebuilt, failures } = await expectRebuild(lab);
    expect(failures).toEqual([]);
    expect(rebuilt.text().split("\n").sort()).toEqual(lab.text().split("\n").sort());
  });
});

test("a statement that is only a container is refused if that has no presence", async () => {
  const lab = await labOn("srlinux", /(?<=container blackhole \{)\s*presence [^;]*;/u, "");
  const route = resource("StaticRoute", "sink", { prefix: "198.18.0.0/15", discard: true });
  expect(await refusalOf(lab, [route])).toMatch(/cannot store \S*blackhole without content/u);
});

test.for(["junos", "srlinux"] as const)(
  "%s without any presence container: each sample is refused, or gives a tree",
  async (family) => {
    for (const samples of [samplesFor(family), fabricSamples(family)]) {
      const lab = await labOn(family, /\b(?:presence|mandatory|min-elements) [^;]*;/gu, "");
      await refusalOf(lab, policyService(family));
      for (const { kind, name, spec } of samples) {
        await refusalOf(lab, [resource(kind, name, spec)]);
        expect(() => lab.tree(), name).not.toThrow();
      }
      expect(lab.state.services.size).toBeGreaterThan(samples.length / 2);
    }
  },
);
