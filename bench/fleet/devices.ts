/** Simulated devices in this process. No two have the same configuration. */
import { randomUUID } from "node:crypto";
import type { Fault } from "../../simulator/faults/faults.ts";
import { generateTlsIdentity } from "../../simulator/protocols/certificates.ts";
import { generateHostKey } from "../../simulator/protocols/netconf/ssh-server.ts";
import { type Simulator, type SimulatorOptions, startSimulator } from "../../simulator/simulator.ts";
import { deviceName } from "../graph/network.ts";
import { startSlowLink } from "./slow-link.ts";
import { MODELS, type ModelName, configuration } from "./models.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { must } from "../../graph/documents/typed-documents.ts";

export interface FleetShape {
  readonly devices: number;
  /** For each device, list keys included. */
  readonly leafs: number;
  readonly model?: ModelName;
  /** Default: `LOGIN`. */
  readonly users?: SimulatorOptions["users"];
  /** What Tenure uses. The devices always offer NETCONF too, for the script. */
  readonly provider?: "netconf" | "gnmi" | "restconf";
  readonly latency?: { readonly roundTripMs: number; readonly commitMs: number };
}

export interface FleetDevice {
  readonly simulator: Simulator;
  /** The port that clients connect to. */
  readonly port: number;
  readonly stop: () => Promise<void>;
}

export const LOGIN = { username: "bench", password: randomUUID() } as const;

export async function startDevices({
  devices,
  leafs,
  latency,
  model = "plain",
  users = [{ name: LOGIN.username, password: LOGIN.password }],
  provider = "netconf",
}: FleetShape): Promise<readonly FleetDevice[]> {
  const { modules } = MODELS[model];
  const shared = {
    modules,
    schema: must("modules", compileYang(modules, { implement: "all", features: "all" })),
    users,
    hostKey: generateHostKey(),
    tls: generateTlsIdentity(LOGIN.username),
    ...(provider !== "netconf" && { [provider]: {} }),
    faults: latency === undefined ? [] : [slowCommit(latency.commitMs)],
  };
  const started: FleetDevice[] = [];
  for (let number = 1; number <= devices; number += 1) {
    const name = deviceName(number);
    const simulator = await startSimulator({
      ...shared,
      name,
      initialConfigXml: configuration(name, leafs, MODELS[model]),
    });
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
