/** What a put of a directory contains, beside overrides, drift, reverts, pauses and dead devices. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, engine: "in-process", skipsPauses: true });
});
afterAll(() => site.stop());

const MTU = "/interfaces/interface[name=eth0]/mtu";
const mtu = (value: number): object => ({ path: MTU, value });
const contact = (value: string): object => ({ path: "/system/contact", value });
const vlan = (id: number, name: string): object => ({ path: `/vlans/vlan[id=${id}]`, value: { name } });

describe("drift and dead devices", () => {
  test("cases 368, 369: drift is listed, corrected on request under its own cause, and blocks nothing", async () => {
    const [, drifted] = await site.imported(["a1", "a2"]);
    const lab = new DirectoryLab(site, "a");
    await lab.write("one.yaml", ...ruled("a-one", ["a1"], [contact("x")]));
    await lab.write("two.yaml", ...ruled("a-two", ["a2"], [mtu(9000)]));
    await lab.put();
    drifted.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    await lab.tenure(3, "drift", "a2");
    await drifted.setNetwork("unreachable");

    await lab.write("one.yaml", ...ruled("a-one", ["a1"], [contact("y")]));
    const plain = await lab.put();
    expect(plain.header.notCorrected).toEqual([{ service: "a-two", reason: "drift", devices: ["a2"] }]);

    await lab.write("one.yaml", ...ruled("a-one", ["a1"], [contact("z")]));
    const without = await lab.put("--repair");
    expect(Object.keys(without.header.sections)).toEqual(["a1"]);
    expect(without.text).toContain("Warning: service a-two is not repaired on a2, which could not be read.");
    const putTwo = ["service", "put", `${lab.path}/two.yaml`];
    expect(await lab.tenure(1, ...putTwo)).toContain("not reachable");
    expect(await lab.tenure(1, ...putTwo, "--repair")).toContain("not reachable");
    expect((await lab.plan(...putTwo, "--all-targets")).text).toContain("not repaired on a2");

    await drifted.setNetwork("reachable");
    await lab.write("one.yaml", ...ruled("a-one", ["a1"], [contact("w")]));
    expect((await lab.put("--repair", "a-two")).text).toMatch(
      /a1 +service a-one\n.*a2 +corrects drift of service a-two\n/su,
    );
    expect(mtuOn(drifted)).toBe("9000");
    expect(await lab.refusedPut("--repair", "a-three")).toContain("cannot repair a-three");
  });

  test("in the API, allTargets repairs also beside repair: false", async () => {
    const [device] = await site.imported(["all1"]);
    const text = mtuService({ name: "all", definition: "all", mtu: 9000, targets: ["all1"] });
    await site.apply(await site.put(text));
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    const request = { mode: "plan", files: [{ name: "all.yaml", text }], repair: false, allTargets: true };
    expect(await site.planOf(await site.api.post("/services", request))).toMatchObject({ operations: 1 });
  });

  test("case 302: a device that missed a change blocks no later put", async () => {
    const [, dead] = await site.imported(["b1", "b2"]);
    const lab = new DirectoryLab(site, "b");
    await dead.setNetwork("unreachable");
    await lab.write("one.yaml", ...ruled("b-one", ["b1", "b2"], [mtu(9000)]));
    expect(await lab.refusedPut()).toContain("--policy per-device");
    await site.apply(await lab.plan("service", "put", lab.path, "--policy", "per-device"));
    await lab.write("two.yaml", ...ruled("b-two", ["b1"], [contact("x")]));
    const plan = await lab.put();
    expect(plan.operations).toBe(1);
    expect(plan.text).toMatch(/Not corrected\n +service b-one on b2/u);
  });

  test("a plan names what a device still lacks of an earlier one, until a refresh sends it", async () => {
    const [device] = await site.imported(["late1", "late2"]);
    const lab = new DirectoryLab(site, "late");
    const write = (...rules: object[]) => lab.write("one.yaml", ...ruled("late-one", ["late1", "late2"], rules));
    await write(vlan(10, "ten"), vlan(20, "twenty"));
    await lab.put();
    await device.setNetwork("unreachable");
    await write(vlan(10, "ten"), mtu(9000));
    const missed = await lab.plan("service", "put", lab.path, "--policy", "per-device");
    await site.apply(missed);
    await device.setNetwork("reachable");
    const notice = (nodes: string): string =>
      `late1: did not get plan ${missed.plan}, and this plan does not send that change to ${nodes}. To send it, run: tenure plan refresh ${missed.plan}`;

    await write(vlan(10, "red"), mtu(9000));
    const next = await lab.put();
    expect(next.header.notices).toEqual([notice("interfaces interface eth0 mtu, vlans vlan 20")]);
    expect(next.text).toContain("Earlier change of desired state, not sent by this plan: vlans vlan 20");
    expect(next.text).not.toMatch(/Out-of-band|discards/u);
    expect((await lab.put("--repair")).header.notices).toEqual([notice("vlans vlan 20")]);

    await lab.apply("plan", "refresh", missed.plan);
    expect(device.configXml("running")).not.toContain("twenty");
    await write(vlan(10, "blue"), mtu(9000));
    expect((await lab.put()).header.notices).toBeUndefined();
  });

  test("a change of one field leaves the drift of another, but does not create a part of a lost entry", async () => {
    const [device] = await site.imported(["c1"]);
    const lab = new DirectoryLab(site, "c");
    const server = (port: number): object => ({
      path: "/system/syslog/server[host=log]",
      value: { port, severity: "info" },
    });
    await lab.write("one.yaml", ...ruled("c-one", ["c1"], [mtu(9000), server(1514)]));
    await lab.put();
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    device.edit(
      '<system xmlns="urn:tenure:demo:system"><syslog><server xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="delete"><host>log</host></server></syslog></system>',
    );
    await lab.write("one.yaml", ...ruled("c-one", ["c1"], [mtu(9000), server(2514)]));
    expect((await lab.put()).text).toContain("not corrected by this plan");
    expect(mtuOn(device)).toBe("1400");
    expect(device.configXml("running")).toMatch(/2514.*info/su);
    expect((await lab.put("--include-drift")).operations).toBe(1);
  });
});

describe("overrides", () => {
  test("case 362: an unchanged, paused service adds nothing, whatever is asked", async () => {
    const [desk] = await site.imported(["d1", "d2"]);
    const lab = new DirectoryLab(site, "d");
    await lab.write("desk.yaml", ...ruled("d-desk", ["d1"], [mtu(9000)]));
    await lab.put();
    await lab.apply("set", "d1", MTU, "1400");
    await lab.tenure(0, "service", "pause", "d-desk");
    for (const options of [[], ["--repair"], ["--all-targets"]]) {
      await lab.write("other.yaml", ...ruled("d-other", ["d2"], [contact(`x${options.join()}`)]));
      expect(Object.keys((await lab.put(...options)).header.sections)).toEqual(["d2"]);
    }
    expect((await lab.apply("service", "put", `${lab.path}/desk.yaml`)).operations).toBe(0);
    expect(mtuOn(desk)).toBe("1400");
  });

  test("--include-drift or a put of the file undoes no override; --repair or a changed value does, and says whose", async () => {
    const [device] = await site.imported(["e1"]);
    const lab = new DirectoryLab(site, "e");
    await lab.write("one.yaml", ...ruled("e-one", ["e1"], [mtu(9000)]));
    await lab.put();
    await lab.apply("set", "e1", MTU, "1400", "--comment", "tunnel");
    expect((await lab.put("--include-drift")).operations).toBe(0);
    expect(await lab.tenure(0, "service", "put", lab.path, "--preview")).toMatch(/Not corrected\n.*"tunnel"/u);
    const putFile = (...more: string[]) => lab.plan("service", "put", `${lab.path}/one.yaml`, ...more);
    expect((await putFile("--include-drift")).operations).toBe(0);
    await lab.write("one.yaml", ...ruled("e-one", ["e1"], [mtu(9000), contact("x")]));
    expect(await putFile()).toMatchObject({ operations: 1, text: expect.stringMatching(/Not corrected\n.*"tunnel"/u) });
    expect((await putFile("--repair")).text).toMatch(/undoes an earlier .*"tunnel"/u);
    await lab.write("one.yaml", ...ruled("e-one", ["e1"], [mtu(9100)]));
    expect((await lab.put()).text).toMatch(/undoes an earlier .*"tunnel"/u);
    expect(mtuOn(device)).toBe("9100");
  });

  test("case 368: a revert does not claim to break a service that is inconsistent already", async () => {
    await site.imported(["z1"]);
    const lab = new DirectoryLab(site, "z");
    await lab.write("one.yaml", ...ruled("z-one", ["z1"], [mtu(9000), contact("a")]));
    await lab.put();
    await lab.apply("set", "z1", MTU, "1400");
    await lab.write("one.yaml", ...ruled("z-one", ["z1"], [mtu(9000), contact("b")]));
    expect((await lab.plan("plan", "revert", (await lab.put()).plan)).text).not.toContain("breaks");
  });

  test("a repair leaves a node that a rule only depends on, and the plan says why", async () => {
    const [device] = await site.imported(["p1"]);
    const lab = new DirectoryLab(site, "p");
    await lab.apply("set", "p1", MTU, "9000");
    await lab.write("one.yaml", ...ruled("p-one", ["p1"], [contact("x"), { ...mtu(9000), relation: "depends" }]));
    await lab.put();
    await lab.apply("set", "p1", MTU, "1400");
    expect((await lab.put("--repair")).text).toMatch(/Not corrected\n.*mtu is 1400[^]*a rule only depends on/u);
    expect(mtuOn(device)).toBe("1400");
  });

  test("a changed file may not break an unchanged one", async () => {
    await site.imported(["f1"]);
    const lab = new DirectoryLab(site, "f");
    await lab.write("one.yaml", ...ruled("f-one", ["f1"], [mtu(9000)]));
    await lab.put();
    await lab.write("two.yaml", ...ruled("f-two", ["f1"], [mtu(1400)]));
    expect(await lab.refusedPut()).toContain(
      "service f-one requires it to be 9000, but service f-two would leave 1400",
    );
  });
});

describe("case 360: reverts", () => {
  const instance = (name: string, device: string, parameters: object): object[] => [
    {
      ...{ kind: "definition", name, version: "1", parameters: { type: "object", additionalProperties: true } },
      rules: [{ path: MTU, value: "${params.mtu}" }, contact("${params.contact}")],
    },
    { kind: "service", name, definition: name, targets: [device], parameters },
  ];

  test("a reverted change is not applied again, also when another field changes", async () => {
    const [device] = await site.imported(["g1"]);
    const lab = new DirectoryLab(site, "g");
    const write = (value: number, text: string) =>
      lab.write("one.yaml", ...instance("g-one", "g1", { mtu: value, contact: text }));
    await write(1500, "a");
    await lab.put();
    await write(9000, "a");
    await lab.apply("plan", "revert", (await lab.put()).plan, "--comment", "broke OSPF");
    for (let round = 0; round < 2; round++)
      expect((await lab.put()).text).toMatch(
        /g-one differs from its file since revision \d+ \(revert\) by anna: "broke OSPF"/u,
      );
    await write(9000, "b");
    const other = await lab.put();
    expect([other.operations, mtuOn(device)]).toEqual([1, "1500"]);
    expect(other.text).toMatch(/mtu is 1500, but its file says 9000, since .*"broke OSPF"/u);
    await lab.put("--repair");
    expect(mtuOn(device)).toBe("9000");
  });

  test("a recorded revert stands too, and its repair is shown as one", async () => {
    await site.imported(["l1"]);
    const lab = new DirectoryLab(site, "l");
    await lab.write("one.yaml", ...ruled("l-one", ["l1"], [mtu(1500)]));
    await lab.put();
    await lab.write("one.yaml", ...ruled("l-one", ["l1"], [mtu(9000)]));
    await lab.tenure(0, "plan", "revert", (await lab.put()).plan, "--record");
    await lab.apply("plan", "create", "--device", "l1");
    expect((await lab.put()).header.notCorrected).toMatchObject([{ reason: "revert" }]);
    expect((await lab.put("--repair")).text).toMatch(/l1 +repair of service l-one\n/u);
  });

  test("a put that records nothing lists a revert or an override, and does not claim that the files match", async () => {
    await site.imported(["o1"]);
    const lab = new DirectoryLab(site, "o");
    const record = (): Promise<string> => lab.tenure(0, "service", "put", lab.path, "--record");
    await lab.write("one.yaml", ...instance("o-one", "o1", { mtu: 1500, contact: "x" }));
    await lab.put();
    expect(await record()).toBe("No changes. Desired state already matches; nothing was recorded.\n");

    await lab.write("one.yaml", ...instance("o-one", "o1", { mtu: 9000, contact: "x" }));
    await lab.apply("plan", "revert", (await lab.put()).plan);
    expect(await record()).toMatch(
      /^Not corrected\n.*o-one differs from its file[^]*\n\nNo changes; nothing was recorded\./u,
    );

    await lab.put("--repair");
    await lab.apply("set", "o1", MTU, "1400");
    expect(await record()).toMatch(
      /^Not corrected\n.*mtu is 1400, but its file says 9000[^]*\n\nNo changes; nothing was recorded\./u,
    );
  });

  test("a revert stands after a refresh, and after its file moved to another origin", async () => {
    const [device] = await site.imported(["m1"]);
    const [lab, other] = [new DirectoryLab(site, "m"), new DirectoryLab(site, "m-other")];
    const service = (value: number) => ruled("m-one", ["m1"], [mtu(value), contact("${labels.site}")]);
    await lab.tenure(0, "device", "set", "m1", "--label", "site=ams");
    await lab.write("one.yaml", ...service(1500));
    await lab.put();
    await lab.write("one.yaml", ...service(9000));
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await lab.tenure(0, "device", "set", "m1", "--label", "site=fra");
    expect((await lab.apply("service", "refresh", "m-one")).operations).toBe(1);
    expect((await lab.put()).operations).toBe(0);

    await lab.write("two.yaml", ...ruled("m-two", ["m1"], [vlan(7, "a")]));
    await lab.put();
    await lab.write("two.yaml", ...ruled("m-two", ["m1"], [vlan(7, "b")]));
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await lab.delete("two.yaml");
    await other.write("two.yaml", ...ruled("m-two", ["m1"], [vlan(7, "b")]));
    expect([(await other.put()).operations, (await lab.put()).operations]).toEqual([0, 0]);
    expect(mtuOn(device)).toBe("1500");
  });

  test("once the file has agreed with the revert, the same change is a new request", async () => {
    const [device] = await site.imported(["h1"]);
    const lab = new DirectoryLab(site, "h");
    const write = (value: number) => lab.write("one.yaml", ...instance("h-one", "h1", { mtu: value, contact: "a" }));
    await write(1500);
    await lab.put();
    await write(9000);
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await write(1500);
    await lab.put();
    await write(9000);
    await lab.put();
    expect(mtuOn(device)).toBe("9000");
  });

  test("a reverted creation is a new request once its directory was put without the file, also without --prune", async () => {
    const [device] = await site.imported(["again1"]);
    const lab = new DirectoryLab(site, "again");
    const other = new DirectoryLab(site, "again-other");
    const put = (path: string) => lab.apply("service", "put", path);
    const create = () => lab.write("new.yaml", ...ruled("again-new", ["again1"], [mtu(9000)]));
    await lab.write("old.yaml", ...ruled("again-old", ["again1"], [contact("x")]));
    await other.write("other.yaml", ...ruled("again-other", ["again1"], [vlan(7, "x")]));
    await put(lab.path);
    await create();
    await lab.apply("plan", "revert", (await put(lab.path)).plan);

    await put(`${lab.path}/old.yaml`);
    await put(other.path);
    expect((await put(lab.path)).header.notCorrected).toMatchObject([{ service: "again-new", reason: "revert" }]);

    await lab.delete("new.yaml");
    await put(lab.path);
    await create();
    expect((await put(lab.path)).header.notCorrected).toBeUndefined();
    expect(mtuOn(device)).toBe("9000");
  });

  test("a reverted creation, removal or rename stays reverted until it is repaired", async () => {
    const [device] = await site.imported(["i1"]);
    const lab = new DirectoryLab(site, "i");
    const [definition = {}, service] = ruled("i-one", ["i1"], [mtu(9000)]);
    const staysReverted = async (value: string | undefined): Promise<void> => {
      await lab.apply("plan", "revert", (await lab.put()).plan);
      const held = await lab.put();
      expect([held.header.instances, held.header.notCorrected?.[0]?.reason]).toEqual([undefined, "revert"]);
      expect(mtuOn(device)).toBe(value);
      expect((await lab.put("--repair")).header.undone).toMatchObject([{ reason: "revert" }]);
    };
    await lab.write("one.yaml", definition, { ...service });
    await staysReverted(undefined);
    await lab.write("one.yaml", definition, { ...service, name: "i-two", renamedFrom: "i-one" });
    await staysReverted("9000");
    await lab.write("one.yaml", definition);
    await staysReverted("9000");
    expect(mtuOn(device)).toBeUndefined();
  });

  test("a new onRemove is stored while the revert stands, and a put without --prune does not end a revert", async () => {
    const [device] = await site.imported(["k1"]);
    const lab = new DirectoryLab(site, "k");
    await lab.write("one.yaml", ...ruled("k-one", ["k1"], [mtu(1500)]));
    await lab.put();
    await lab.write("one.yaml", ...ruled("k-one", ["k1"], [mtu(9000)]));
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await lab.write("one.yaml", ...ruled("k-one", ["k1"], [mtu(9000)], { onRemove: "keep" }));
    expect((await lab.put()).text).toMatch(
      /onRemove keep.*mtu is 1500, but its file says 9000, since revision \d+ \(revert\)/su,
    );

    const [definition = {}, service = {}] = ruled("k-one", ["k1"], [mtu(9000)], { onRemove: "keep" });
    await lab.write("one.yaml", definition);
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await lab.apply("service", "put", lab.path);
    expect((await lab.put()).header.notCorrected).toMatchObject([{ service: "k-one", reason: "revert" }]);
    await lab.write("one.yaml", definition, service);
    await lab.apply("service", "put", lab.path);
    await lab.write("one.yaml", definition);
    expect((await lab.put()).text).toContain("remove service k-one");
    expect(mtuOn(device)).toBe("1500");
  });

  test("a changed file is refused while it lacks what the revert restored", async () => {
    await site.imported(["j1"]);
    const lab = new DirectoryLab(site, "j");
    await lab.write("one.yaml", ...ruled("j-one", ["j1"], [mtu(9000), vlan(7, "x")]));
    await lab.put();
    await lab.write("one.yaml", ...ruled("j-one", ["j1"], [mtu(9000)]));
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await lab.write("one.yaml", ...ruled("j-one", ["j1"], [mtu(9100)]));
    expect(await lab.refusedPut()).toMatch(/vlan\[id='7'\] is not in the document of service j-one, but was restored/u);
  });

  test("a reverted change, creation or removal stands after the history was pruned", async () => {
    const [device] = await site.imported(["n1"]);
    const lab = new DirectoryLab(site, "n");
    const [definition = {}, removed = {}] = ruled("n-removed", ["n1"], [contact("x")]);
    await lab.write("all.yaml", ...ruled("n-changed", ["n1"], [mtu(1500)]), definition, removed);
    await lab.put();
    const created = ruled("n-created", ["n1"], [vlan(7, "x")]);
    await lab.write("all.yaml", ...ruled("n-changed", ["n1"], [mtu(9000)]), definition, ...created);
    await lab.apply("plan", "revert", (await lab.put()).plan);
    await lab.tenure(0, "history", "prune", "--before", "+30s", "--yes");
    for (let round = 0; round < 2; round++) {
      const { header, operations } = await lab.put();
      expect([operations, header.notCorrected?.map(({ service }) => service)]).toEqual([
        0,
        ["n-changed", "n-created", "n-removed"],
      ]);
    }
    await lab.write("new.yaml", ...ruled("n-new", ["n1"], [vlan(8, "y")]));
    expect((await lab.put()).operations).toBe(1);
    expect((await lab.put("--repair")).header.undone).toHaveLength(3);
    expect(mtuOn(device)).toBe("9000");
  });
});
