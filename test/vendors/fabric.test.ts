/** examples/fabric on the four model families, each simulated with its vendor's modules. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { MainJob, expectSettled, sshOptions } from "../support/families/main-job.ts";
import { startWorld } from "../support/pipeline-world.ts";
import { readConfiguration } from "./recordings.ts";
import { missingInput, simulatedDevice } from "./simulated-device.ts";
import { type VendorDevice, vendorDevices } from "./vendor-devices.ts";
import { SimulatedNetwork } from "../../simulator/operational/network.ts";

const NODES = {
  spine1: "EOS 4.33.1",
  spine2: "Junos 24.4 QFX",
  leaf1: "IOS-XE 16.12",
  leaf2: "SR Linux 24.10",
  leaf3: "Junos 24.4 QFX",
  leaf4: "EOS 4.33.1",
};
const nodes = Object.entries(NODES).map(([name, title]) => ({
  name,
  vendor: vendorDevices.find((each) => each.title === title && each.provider === undefined) ?? expect.fail(title),
}));
const missing = nodes.map(({ vendor }) => missingInput(vendor)).find((each) => each !== undefined);

const example = (path: string): string => readFileSync(new URL(`../../examples/${path}`, import.meta.url), "utf8");

/** The recording, without the settings that the fabric would override: a removal does not bring old values back. */
function baseOf({ configuration }: VendorDevice): string {
  const text = "xml" in configuration ? configuration.xml : readConfiguration(configuration.file);
  return text
    .replaceAll(/<router-id>[^<]*<\/router-id>/gu, "")
    .replaceAll(/(<name>(?:5|10)<\/name>\s*)<shutdown(?:\/>|><\/shutdown>)/gu, "$1");
}

test.skipIf(missing !== undefined)(
  `the fabric applies, is in sync and removes cleanly${missing === undefined ? "" : `: ${missing}`}`,
  { timeout: 1_800_000 },
  async ({ onTestFinished }) => {
    const network = new SimulatedNetwork();
    const devices = [];
    for (const { name, vendor } of nodes)
      devices.push({ ...(await simulatedDevice(vendor, baseOf(vendor))), name, network });
    const world = await startWorld({ devices, transaction: { confirmWindow: 600 } });
    onTestFinished(() => world.stop());
    const job = new MainJob(world);
    const running = (name: string): string => world.device(name).configXml("running");
    const initial = nodes.map(({ name }) => running(name));
    for (const { name } of nodes) await job.add(name, sshOptions(world.device(name)));
    await job.tenure("import", "--all");

    // EOS has no confirmed commit, so it cannot join an all-or-nothing transaction.
    const options = { policy: "per-device" } as const;
    await job.approve(await world.put(example("fabric/fabric.yaml"), options));
    await job.tenure("drift", "--all");
    for (const [spine, id] of [
      ["spine1", 5],
      ["spine2", 10],
    ] as const) {
      for (const leaf of [1, 2, 3, 4]) {
        // Each end has its own address on an interface and the other's as a neighbor.
        for (const name of [spine, `leaf${String(leaf)}`])
          for (const end of ["0", "1"])
            expect(running(name).includes(`>10.1.${String(id + leaf)}.${end}`), name).toBe(true);
      }
    }
    // Junos reports status through OpenConfig, which its native module set lacks.
    const status = await job.tenure("resource", "status", "spine1", "leaf1", "leaf2", "leaf4", "--service", "fabric");
    expect.soft(status.match(/established/gu), status).toHaveLength(10);
    await job.tenure(
      "service",
      "put",
      "--preview",
      new URL("../../examples/resources/vendor-extensions.yaml", import.meta.url).pathname,
    );

    await job.approve(await world.removeService("fabric", options));
    await job.tenure("drift", "--all");
    for (const [index, { name }] of nodes.entries()) {
      expect.soft(running(name).split("><"), name).toEqual(initial[index]?.split("><"));
      expectSettled(world.device(name));
    }
  },
);
