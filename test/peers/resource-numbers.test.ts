/** Objects whose names are numbers, on the modules of IOS-XE. */
import { expect, test } from "vitest";
import { changeTarget } from "../../plan/target.ts";
import { effectMessages } from "../../services/resources/read-change.ts";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { importedLab } from "../support/resources/imported.ts";
import type { ResourceLab } from "../support/resources/lab.ts";

describePeer("a numbered ACL on a tenant's port", missingSet(ciSet("iosxe")), () => {
  const { paths, implement } = ciSet("iosxe");
  const withNat = { paths, implement: new RegExp(`${implement.source}|^Cisco-IOS-XE-nat$`, "u") };
  const attach = [{ interface: "GigabitEthernet2", direction: "in" }];
  const edge = async (more: Readonly<Record<string, unknown>>): Promise<ResourceLab> => {
    const lab = await importedLab(withNat, [
      ["VRF", { name: "acme" }],
      ["Interface", { name: "GigabitEthernet2", vrf: "acme", ipv4: ["198.51.100.1/30"] }],
      ["ACL", { name: "110", entries: [{ action: "permit", source: "10.1.0.0/16" }], attach }],
    ]);
    await lab.configure({ "/native/hostname": "r1", ...more });
    return lab;
  };
  const NAT = { "/native/ip/nat/inside/source/list[id='110']": undefined };

  test.for([
    ["nothing else has its number", {}, "acme"],
    ["a NAT rule has its number", NAT, undefined],
    ["a value of unknown meaning has its number", { "/native/ip/domain/name": "110" }, undefined],
  ] as const)("%s", async ([, more, tenant]) => {
    const { proved } = await (await edge(more)).discover();
    expect(proved.filter(({ kind }) => kind === "ACL").map((each) => each.tenant)).toEqual([tenant]);
  });

  test("its removal names the NAT rule", async () => {
    const lab = await edge(NAT);
    const remove = [...lab.desired.items.keys()].filter((path) => path.endsWith("extended[name='110']"));
    const messages = effectMessages(undefined, lab.tree(), changeTarget(lab.tree(), { put: [], remove }));
    expect(messages.join("\n")).toMatch(/ACL 110 is removed, but is still used by .*nat inside source list 110/u);
  });
});
