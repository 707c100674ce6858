/** A user's put deletes the items of a list that the family replaces only if the document says `exclusive`. */
import { expect, test } from "vitest";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { importedLab } from "../support/resources/imported.ts";
import { type ResourceLab, resource } from "../support/resources/lab.ts";

async function refusals(lab: ResourceLab, document: object): Promise<string> {
  return (await lab.refusals([document])).map(({ code, message }) => `${code} ${message}`).join("\n");
}

describePeer("an IOS-XE trunk", missingSet(ciSet("iosxe")), () => {
  const trunk = (vlans: unknown, more: object = {}) => ({
    name: "GigabitEthernet1/0/1",
    switchport: { mode: "trunk", vlans, ...more },
  });
  const port = (spec: object, more: object = {}) => resource("Interface", "port", spec, more);
  const labWith = async (spec: object): Promise<ResourceLab> =>
    Object.assign(await importedLab("iosxe", [["Interface", spec]]), { isGuarded: true });

  test("loses its other VLANs only with exclusive", async () => {
    const lab = await labWith(trunk([10, 20]));
    expect(await refusals(lab, port(trunk([30])))).toMatch(/^unrequested-effect .*would replace/u);
    for (const exclusive of [true, false]) expect(await refusals(lab, port(trunk([30]), { exclusive }))).toBe("");
    for (const spec of [trunk([10, 20, 30]), trunk("all"), trunk([10], { nativeVlan: 20 })])
      expect(await refusals(lab, port(spec))).toBe("");
    await lab.put([port(trunk([10, 20]))]);
    expect(await refusals(lab, port(trunk([10]))), "a VLAN that leaves the document").toBe("");
  });

  test("is narrowed if it carries all VLANs", async () => {
    expect(await refusals(await labWith(trunk("all")), port(trunk([30])))).toBe("");
  });
});

describePeer("an OpenConfig user", missingSet(ciSet("openconfig")), () => {
  test("loses its other SSH key only with exclusive", async () => {
    const user = (letter: string) => ({
      name: "eve",
      role: "admin",
      sshKeys: [`ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${letter.repeat(43)}`],
    });
    const lab = Object.assign(await importedLab("openconfig", [["User", user("A")]]), { isGuarded: true });
    expect(await refusals(lab, resource("User", "eve", user("B")))).toMatch(/^unrequested-effect .*would replace/u);
    expect(await refusals(lab, resource("User", "eve", user("B"), { exclusive: true }))).toBe("");
    expect(await refusals(lab, resource("User", "eve", user("A")))).toBe("");
  });
});
