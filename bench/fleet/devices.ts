/** Simulated NETCONF devices in this process. No two have the same configuration. */
import { createHash, randomUUID } from "node:crypto";
import type { Fault } from "../../simulator/faults/faults.ts";
import { generateTlsIdentity } from "../../simulator/protocols/certificates.ts";
import { generateHostKey } from "../../simulator/protocols/netconf/ssh-server.ts";
import { type Simulator, startSimulator } from "../../simulator/simulator.ts";
import { MODULE_SET_DOCUMENTS, benchSchema, deviceName, interfaceName } from "../graph/network.ts";
import { startSlowLink } from "./slow-link.ts";

export interface FleetShape {
  readonly devices: number;
  /** For each device, list keys included. */
  readonly leafs: number;
  readonly latency?: { readonly roundTripMs: number; readonly commitMs: number };
}

export interface FleetDevice {
  readonly simulator: Simulator;
  /** The port that clients connect to. */
  readonly port: number;
  readonly stop: () => Promise<void>;
}

export const LOGIN = { username: "bench", password: randomUUID() } as const;

export const LEAFS_PER_INTERFACE = 10;

export async function startDevices({ devices, leafs, latency }: FleetShape): Promise<readonly FleetDevice[]> {
  const shared = {
    modules: [{ name: "tenure-bench-interfaces.yang", text: MODULE_SET_DOCUMENTS[0] }],
    schema: benchSchema(),
    users: [{ name: LOGIN.username, password: LOGIN.password }],
    hostKey: generateHostKey(),
    tls: generateTlsIdentity(LOGIN.username),
    faults: latency === undefined ? [] : [slowCommit(latency.commitMs)],
  };
  const started: FleetDevice[] = [];
  for (let number = 1; number <= devices; number += 1) {
    const name = deviceName(number);
    const simulator = await startSimulator({ ...shared, name, initialConfigXml: configuration(name, leafs) });
    const link = latency && (await startSlowLink(simulator.port, latency.roundTripMs));
    const stop = async (): Promise<void> => {
      await link?.close();
      await simulator.stop();
    };
    started.push({ simulator, port: (link ?? simulator).port, stop });
  }
  return started;
}

function slowCommit(milliseconds: number): Fault {
  return { id: "slow-commit", operation: "commit", occurrence: "every", action: { kind: "delay", milliseconds } };
}

/** An edit of one leaf. */
export function mtuEdit(mtu: number, port = 0): string {
  return inInterfaces(`<interface><name>${interfaceName(port)}</name><mtu>${mtu}</mtu></interface>`);
}

export function inInterfaces(entries: string): string {
  return `<interfaces xmlns="urn:tenure:bench:interfaces">${entries}</interfaces>`;
}

/** The values depend on the device, so that devices have no list entry in common, and no container within one. */
export function configuration(device: string, leafs: number): string {
  const entries = Array.from({ length: Math.ceil(leafs / LEAFS_PER_INTERFACE) }, (_, port) => {
    const random = createHash("sha256").update(`${device} ${port}`).digest();
    const pick = <T>(at: number, values: readonly T[]): T | undefined => values[random.readUInt8(at) % values.length];
    const mtu = pick(0, [1500, 1500, 1600, 4470, 9100, 9192]);
    return (
      `<interface><name>${interfaceName(port)}</name>` +
      `<description>customer ${random.readUInt16BE(1)}, circuit ${random.toString("hex", 3, 7)}</description>` +
      `<role>${pick(7, ["customer", "customer", "uplink", "unused"])}</role><enabled>true</enabled><mtu>${mtu}</mtu>` +
      `<link-up-down-trap>true</link-up-down-trap><ipv4><forwarding>true</forwarding><mtu>${mtu}</mtu>` +
      `<address><ip>10.${random.subarray(8, 11).join(".")}</ip><prefix-length>${pick(11, [24, 29, 30, 31])}</prefix-length>` +
      "</address></ipv4></interface>"
    );
  });
  return inInterfaces(entries.join(""));
}
