/** A simulated device of the demo: a process on loopback, with a control port for faults and out-of-band changes. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { BrokenStory } from "./fact.ts";
import { type RouterSettings, initialConfig, moduleFiles } from "./initial-config.ts";
import { startSimulatorProcess } from "./simulator-process.ts";

export interface DemoDevice {
  readonly name: string;
  readonly protocol: "netconf" | "gnmi" | "restconf";
  readonly settings?: RouterSettings;
  /** Paths of its modules and of its XML configuration. Default: those of the demo's routers. */
  readonly files?: { readonly modules: readonly string[]; readonly config: string };
}

export interface SimulatedDevice extends DemoDevice {
  /** HOST:PORT of its protocol. */
  readonly address: string;
  /** The CA of its TLS certificate. */
  readonly caFile: string;
  /** Every write fails with this message; undefined ends the fault. */
  rejectWrites(message: string | undefined): Promise<void>;
  /** URL at which `POST` of an edit-config's content changes it as somebody at the device would. */
  readonly editUrl: string;
  /** Somebody at the device changes its running configuration; `config` is the content of an edit-config. */
  changeByHand(config: string): Promise<void>;
  /** The operations that would have changed something, received since the last call. */
  takeWrites(): Promise<readonly string[]>;
  running(): Promise<string>;
  stop(): Promise<void>;
}

const readySchema = z.object({
  host: z.string(),
  port: z.number(),
  ports: z.record(z.string(), z.number()),
  ca: z.string(),
  control: z.string(),
});
const rpcsSchema = z.array(z.object({ operation: z.string(), role: z.string().optional() }));

/** Starts the device and returns when it listens. Its files go to `folder`. */
export async function startSimulatedDevice(
  { name, protocol, settings, files }: DemoDevice,
  folder: string,
): Promise<SimulatedDevice> {
  if (files === undefined) await writeFile(join(folder, `${name}.xml`), initialConfig(name, settings));
  const config = {
    name,
    modules: files?.modules ?? moduleFiles,
    initialConfigFile: files?.config ?? `${name}.xml`,
    ...(protocol === "netconf" ? {} : { [protocol]: {} }),
  };
  const { ready, stop } = await startSimulatorProcess(config, folder, readySchema);
  const { host, port, ports, ca, control } = ready;
  try {
    const caFile = join(folder, `${name}-ca.pem`);
    await writeFile(caFile, ca);
    return {
      name,
      protocol,
      caFile,
      address: `${host}:${String(protocol === "netconf" ? port : ports[protocol])}`,
      rejectWrites: async (message) => {
        const fault = {
          id: "demo",
          operation: "write",
          occurrence: "every",
          action: { kind: "fail", tag: "invalid-value", message },
        };
        await ask(name, `${control}/faults`, {
          method: "PUT",
          body: JSON.stringify(message === undefined ? [] : [fault]),
        });
      },
      editUrl: `${control}/edit`,
      changeByHand: async (edit) => {
        await ask(name, `${control}/edit`, { method: "POST", body: edit });
      },
      takeWrites: async () => {
        const log = rpcsSchema.parse(JSON.parse(await ask(name, `${control}/rpcs`, { method: "GET" })));
        await ask(name, `${control}/rpcs`, { method: "DELETE" });
        return log
          .filter(({ operation, role }) => role === "write" || operation === "edit-config")
          .map(({ operation }) => operation);
      },
      running: () => ask(name, `${control}/running`, { method: "GET" }),
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function ask(
  name: string,
  address: string,
  init: { readonly method: string; readonly body?: string },
): Promise<string> {
  const response = await fetch(address, init);
  const text = await response.text();
  if (response.ok) return text;
  throw new BrokenStory(`the simulated device ${name} refused ${init.method} ${new URL(address).pathname}: ${text}`);
}
