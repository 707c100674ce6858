/** The pipeline over gNMI: on the ygot server with OpenConfig's interface modules, checked and disturbed by pygnmi. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { TLS } from "../support/gnmi/lab.ts";
import { get, pygnmi, pygnmiMissing, set, valueIn } from "../support/gnmi/pygnmi.ts";
import { startYgot, ygotMissing } from "../support/gnmi/ygot-server.ts";
import { expectFailedChangeUndone, serviceFile } from "../support/main-job-steps.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { type Site, mtuOn, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

const PORT = "/openconfig-interfaces:interfaces/interface[name='Ethernet1/1']";
const UNIT = `${PORT}/subinterfaces/subinterface[index='0']`;
const ADDRESS = `${UNIT}/openconfig-if-ip:ipv6/addresses/address[ip='2001:db8::1']`;
const SEED = {
  "openconfig-interfaces:interfaces": {
    interface: [{ name: "Ethernet1/1", config: { name: "Ethernet1/1", type: "iana-if-type:ethernetCsmacd" } }],
  },
};
const UPLINK = [
  { path: `${PORT}/config/mtu`, value: 9000 },
  { path: `${UNIT}/config/index`, value: 0 },
  { path: `${ADDRESS}/config/ip`, value: "2001:db8::1" },
  { path: `${ADDRESS}/config/prefix-length`, value: 64 },
];

function service(name: string, targets: readonly string[], rules: readonly object[]): string {
  return serviceFile(name, targets, { name, rules });
}

const running = async (port: number): Promise<unknown> => valueIn((await pygnmi(port, get("/")))[0]);

describePeer("the pipeline over gNMI", ygotMissing ?? pygnmiMissing, () => {
  let site: Site;
  beforeAll(async () => {
    site = await startSite({ exactApprovals: true });
    await writeFile(join(site.folder, "ca.pem"), TLS.ca);
  });
  afterAll(() => site.stop());

  async function tenure(...args: readonly string[]): Promise<string> {
    const { code, out, err } = await runInProcess(args, { TENURE_HOME: site.folder });
    expect(code, out + err).toBe(0);
    return out;
  }

  const reach = (port: number): readonly string[] => [
    "--address",
    `127.0.0.1:${String(port)}`,
    "--no-save",
    "--credentials",
    site.credentials,
    "--tls-ca",
    join(site.folder, "ca.pem"),
  ];

  async function importPeer(name: string, commitClass: string): Promise<number> {
    const port = await startYgot(SEED);
    // gNMI does not advertise the commit-confirmed extension, so a user has to turn it on.
    const options = commitClass === "two-phase" ? ["--provider-option", "commitConfirmed=true"] : [];
    await tenure("device", "add", name, ...reach(port), "--yang", peerPath("gnmi", "yang"), ...options);
    expect(await site.show(name)).toMatchObject({ provider: "gnmi", commitClass });
    expect(await site.importOf(name)).toMatchObject([{ kind: "imported" }]);
    return port;
  }

  it.each(["direct", "two-phase"])("adds, imports, applies, undoes, corrects drift, removes: %s", async (name) => {
    const port = await importPeer(name, name);
    expect(await site.apply(await site.put(service(name, [name], UPLINK)))).toMatchObject({ state: "applied" });
    const applied = await running(port);
    expect(JSON.stringify(applied)).toMatch(/"mtu":9000.*"prefix-length":64/u);
    expect(await site.drift([name])).toMatchObject([{ kind: "in-sync" }]);

    await expectFailedChangeUndone(site, {
      device: name,
      service: name,
      leaf: `${PORT}/config/mtu`,
      outcome: name === "direct" ? "compensated" : "rolled-back",
      running: () => running(port),
    });

    const edit = (config: object) =>
      pygnmi(port, set({ update: [["/interfaces/interface[name=Ethernet1/1]/config", config]] }));
    const enforce = () => site.createPlan({ devices: [name], direction: "enforce" });
    await edit({ mtu: 1400 });
    expect(await site.drift([name])).toMatchObject([{ kind: "drift", operations: 1 }]);
    const outdated = await enforce();
    await edit({ description: "out of band" });
    expect(await site.apply(outdated)).toMatchObject({ state: "stale" });
    expect(await site.apply(await enforce())).toMatchObject({ state: "applied", operations: 2 });
    expect(await running(port)).toEqual(applied);

    expect(await site.apply(await site.removeService(name))).toMatchObject({ state: "applied" });
    expect(await running(port)).toEqual(SEED);
  });

  it("undoes both commit classes when another device of the plan fails", async () => {
    const ports = [await importPeer("a", "two-phase"), await importPeer("b", "direct")];
    const last = await site.start("c", { gnmi: {}, tls: TLS });
    await tenure("device", "add", "c", ...reach(last.ports.gnmi!), "--yang", "examples/yang");
    await site.importOf("c");
    last.setFaults([
      {
        id: "no",
        operation: "Set",
        occurrence: "every",
        action: { kind: "fail", tag: "invalid-value", message: "no" },
      },
    ]);
    const rules = [
      ...UPLINK.map((rule) => ({ ...rule, when: 'device != "c"' })),
      { path: mtuPath(), value: 9000, when: 'device == "c"' },
    ];
    const { state, outcomes } = await site.apply(await site.put(service("all", ["a", "b", "c"], rules)));
    expect([state, ...outcomes.map(({ kind }) => kind).sort()]).toEqual([
      "aborted",
      "compensated",
      "not-applied",
      "rolled-back",
    ]);
    for (const port of ports) expect(await running(port)).toEqual(SEED);
  });

  it("shows on the plan that a certificate is not verified (case 83)", async () => {
    await importPeer("lab", "direct");
    await tenure("device", "set", "lab", "--tls", "--tls-insecure");
    const { plan } = await site.put(service("lab", ["lab"], UPLINK));
    expect(await tenure("plan", "show", plan)).toMatch(/lab: .*the TLS certificate is not verified/u);
  });

  it("moves a device from NETCONF to gNMI without drift, and keeps its services", async () => {
    const [device] = await site.imported(["moved"], { gnmi: {}, tls: TLS });
    await site.apply(await site.put(mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["moved"] })));
    await tenure("device", "set", "moved", "--provider", "gnmi", ...reach(device.ports.gnmi!));
    device.clearRpcs();
    expect(await site.drift(["moved"])).toMatchObject([{ kind: "in-sync" }]);
    expect(await site.apply(await site.removeService("jumbo"))).toMatchObject({ state: "applied" });
    expect(mtuOn(device)).toBeUndefined();
    expect(new Set(device.rpcs().map(({ protocol }) => protocol))).toEqual(new Set(["gnmi"]));
  });
});
