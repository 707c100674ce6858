/** Values that mean something else on another platform. */
import { expect, test } from "vitest";
import type { Schema } from "../../model/schema.ts";
import { compileInstances } from "../../services/compile/compile-targets.ts";
import { prepareInstances } from "../../services/compile/prepare-instances.ts";
import { readSubmission } from "../../services/documents/documents.ts";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";
import type { FamilyName } from "../support/resources/samples.ts";
import { valueOf } from "../support/results.ts";

/** The warnings for one route on a device of each family, by device. */
async function routeWarnings(preference: number | undefined, ...families: FamilyName[]): Promise<object> {
  const schemas = new Map<string, Schema>();
  for (const family of families) schemas.set(family, await compileSet(ciSet(family)));
  const spec = { prefix: "0.0.0.0/0", nextHops: [{ address: "192.0.2.1" }], preference };
  const text = JSON.stringify(resource("StaticRoute", "backup", spec, { targets: families }));
  const [instance] = valueOf(readSubmission([{ name: "r.yaml", text }])).instances;
  const prepared = valueOf(prepareInstances([[instance, { definition: instance.ownDefinition!, document: "" }]]));
  const [put] = valueOf(
    await compileInstances(prepared, {
      targetOf: (name) => ({
        ...{ id: name, device: name, schema: schemas.get(name)!, isSecret: () => false },
        secrets: { seal: () => Promise.reject(new Error("a route has no secret")) },
      }),
      canonicalText: (json) => JSON.stringify(json),
      breathe: () => Promise.resolve(),
    }),
  );
  const warned = [...put.edits!].map(([device, edits]) => [device, edits.flatMap(({ warnings }) => warnings)] as const);
  return Object.fromEntries(warned.flatMap(([device, all]) => all.map(({ message }) => [device, message])));
}

describePeer("case 324: the preference of a route", missingSet(ciSet("iosxe")), () => {
  test("gets a warning on each target if it ranks differently there", async () => {
    const cisco = "by default beats OSPF, external OSPF, iBGP and loses to eBGP";
    const junos = "by default beats external OSPF, eBGP, iBGP and loses to OSPF";
    expect(await routeWarnings(100, "iosxe", "junos", "srlinux")).toEqual({
      iosxe: `preference 100 ${cisco} here; on Junos and SR Linux it ${junos}`,
      junos: `preference 100 ${junos} here; on IOS-XE it ${cisco}`,
      srlinux: `preference 100 ${junos} here; on IOS-XE it ${cisco}`,
    });
    expect(JSON.stringify(await routeWarnings(255, "iosxe", "junos"))).toContain("on IOS-XE it keeps the route out");
  });

  test("gets none if it ranks the same", async () => {
    for (const preference of [undefined, 9, 201]) expect(await routeWarnings(preference, "iosxe", "junos")).toEqual({});
    expect(await routeWarnings(100, "junos", "srlinux")).toEqual({});
  });
});

describePeer("case 324: a banner on IOS-XR", missingSet(ciSet("openconfig")), () => {
  const LEAF = "/openconfig-system:system/config/login-banner";
  const banner = (login: string): object[] => [resource("Banner", "banner", { login })];
  const read = (lab: ResourceLab): unknown => [...lab.read("Banner").found.values()][0]?.spec;

  /** The public modules, and the name of one of Cisco's deviations. */
  async function xrLab(): Promise<ResourceLab> {
    const schema = await compileSet(ciSet("openconfig"));
    const name = "cisco-xr-openconfig-system-deviations";
    const modules = new Map(schema.modules).set(name, { ...schema.modules.get("openconfig-system")!, name });
    return new ResourceLab({ ...schema, modules });
  }

  test.each([
    ["Authorised use only.", "#Authorised use only.#"],
    ["## 100% ##\nkeep out", "@## 100% ##\nkeep out@"],
  ])("%j gets a delimiter that it lacks", async (login, stored) => {
    const lab = await xrLab();
    await lab.put(banner(login));
    expect(lab.text()).toBe(`system config login-banner ${stored}\n`);
    expect(read(lab)).toEqual({ login });
  });

  test.each([";Hello\n;", "^CHello^C"])("%j keeps its delimiter", async (stored) => {
    const lab = await xrLab();
    await lab.configure({ [LEAF]: stored });
    await lab.put(banner("Hello"));
    expect(lab.text()).toContain(stored);
  });

  test("one without delimiters is unread, and a put corrects it", async () => {
    const lab = await xrLab();
    await lab.configure({ [LEAF]: "Hello" });
    expect(lab.read("Banner").unread).toMatchObject([{ reason: "login-banner has no delimiters" }]);
    await lab.put(banner("Hello"));
    expect(lab.text()).toContain("#Hello#");
  });

  test("a text with every delimiter is refused", async () => {
    const errors = await (await xrLab()).refusals(banner("#%@~;|$&*+=_/:^"));
    expect(errors.map(({ message }) => message).join()).toContain("needs a delimiter");
  });
});
