/** A resource leaves the nodes that it does not own unchanged, on published modules. */
import { expect, test } from "vitest";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { changesOf } from "../support/resources/edits/trial.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";

describePeer("OpenConfig", missingSet(ciSet("openconfig")), () => {
  test.for([{}, { "vlan-id": 10 }])("a bare OpenConfig entry outlasts an addition with %j", async (key) => {
    const start = new ResourceLab(await compileSet(ciSet("openconfig")));
    await start.put([resource("VLAN", "vlan", { id: 10 })]);
    start.forgetServices();
    const lab = start.fork();
    const path = [...start.desired.items.keys()].find((each) => each.endsWith("'10']"));
    await lab.put([resource("Native", "own", { subtrees: [{ path, value: { config: { ...key, name: "blue" } } }] })]);
    lab.remove("own");
    expect(changesOf(start, lab)).toEqual([]);
  });
});

describePeer("IOS-XE", missingSet(ciSet("iosxe")), () => {
  test("a port that was taken out of a LAG gets no trunk settings", async () => {
    const lab = new ResourceLab(await compileSet(ciSet("iosxe")));
    const members = ["GigabitEthernet1", "GigabitEthernet2"];
    const lag = (more) => [resource("LAG", "lag", { name: "Port-channel1", members, lacp: "active", ...more })];
    await lab.put([
      resource("Interface", "trunk", { name: "Port-channel1", switchport: { mode: "trunk", vlans: "all" } }),
      ...members.map((name, index) => resource("Interface", `port${index}`, { name, description: "uplink" })),
    ]);
    const running = lab.fork();
    await running.put(lag({ members: members.slice(0, 1) }));
    await lab.put(lag());
    lab.acceptDrift(running);

    await lab.put(lag({ minLinks: 2 }));
    await running.put(lag({ members: members.slice(0, 1), minLinks: 2 }));
    expect(lab.text()).toBe(running.text());
  });
});
