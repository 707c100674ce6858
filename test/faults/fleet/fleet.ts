/** A server, a workflow worker and two device workers as separate processes, and a fleet of all commit classes. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Client, Connection } from "@temporalio/client";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { generateTlsIdentity } from "../../../simulator/protocols/certificates.ts";
import { generateHostKey } from "../../../simulator/protocols/netconf/ssh-server.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import type { Role } from "../../../worker/run-worker.ts";
import { inWindows } from "../../../workflows/in-windows.ts";
import { type WorkerProcess, startWorkerProcess } from "../../support/pipeline-process.ts";
import { type Site, startSite } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";
import { LEAF_CHANGE, MODULES, linkXml } from "../changes.ts";
import { type DeviceKind, MAIN_KINDS, TWO_PHASE } from "../device-kinds.ts";
import { type DeviceEvidence, deviceRecords } from "../invariants.ts";

export class Fleet {
  readonly site: Site;
  readonly client: Client;
  readonly workers: WorkerProcess[] = [];
  devices: readonly Simulator[] = [];

  constructor(site: Site) {
    this.site = site;
    this.client = new Client({ connection: Connection.lazy({ address: site.temporal.address }) });
  }

  static async start(): Promise<Fleet> {
    const transaction = { confirmWindow: 600, heartbeatTimeout: 8 };
    return new Fleet(await startSite({ engine: "temporal", role: "graph", transaction }));
  }

  async startWorker(role: Role): Promise<WorkerProcess> {
    const { folder, temporal } = this.site;
    const worker = await startWorkerProcess({ folder, temporal: temporal.address, env: {}, role });
    this.workers.push(worker);
    return worker;
  }

  /** They are named r0, r1 and so on. */
  async addDevices(count: number): Promise<void> {
    const { site } = this;
    const shared = {
      modules: MODULES,
      initialConfigXml: linkXml(LEAF_CHANGE.before),
      hostKey: generateHostKey(),
      tls: generateTlsIdentity("fleet"),
    };
    this.devices = await inWindows([...Array(count).keys()], 20, (index) =>
      site.start(`r${index}`, { ...shared, ...kindOf(index).simulator }),
    );
    const file = join(site.folder, "inventory.csv");
    await writeFile(
      file,
      ["name,address", ...this.devices.map(({ name, port }) => `${name},127.0.0.1:${port}`)].join("\n"),
    );
    await this.tenure(`inventory load ${file} --credentials ${site.credentials} --accept-new-host-key`);
  }

  /** Runs a command with `--json`. Throws if it prints an error instead of a result. */
  async tenure<Result = PlanDetail>(line: string): Promise<Result> {
    const { out, err } = await runInProcess([...line.split(" "), "--json"], {
      TENURE_HOME: this.site.folder,
      USER: "operator1",
    });
    const result = JSON.parse(out || '{"error":0}') as object;
    if ("error" in result) throw new Error(`tenure ${line}: ${out}${err}`);
    return result as Result;
  }

  /** A device worker that is running an activity of this type for the workflow. */
  async workerIn(workflow: string, step: string): Promise<WorkerProcess | undefined> {
    const { raw } = await this.client.workflow.getHandle(workflow).describe();
    const pids = (raw.pendingActivities ?? [])
      .filter(({ activityId }) => activityId?.startsWith(step))
      .map(({ lastWorkerIdentity }) => Number.parseInt(lastWorkerIdentity ?? "", 10));
    return this.workers.find(({ pid }) => pids.includes(pid));
  }

  /** `healthy`: the devices that must have been applied. */
  async evidence(
    { outcomes }: PlanDetail,
    healthy: (device: Simulator, kind: DeviceKind) => boolean,
  ): Promise<readonly DeviceEvidence[]> {
    const byName = new Map(outcomes.map((outcome) => [outcome.name, outcome]));
    const inSync = new Set(
      (await this.site.status()).devices.filter(({ sync }) => sync.kind === "in-sync").map(({ name }) => name),
    );
    return inWindows([...this.devices.entries()], 10, async ([index, device]) => ({
      ...deviceRecords(device),
      name: device.name,
      kind: kindOf(index),
      healthy: healthy(device, kindOf(index)),
      lockedOut: false,
      hadDraft: false,
      outcome: byName.get(device.name),
      inSync: inSync.has(device.name),
      desired: await this.site.api.getText(`/devices/${device.name}/config`, { as: "xml" }),
    }));
  }

  async stop(): Promise<void> {
    await Promise.all(this.workers.map((worker) => worker.kill()));
    await this.client.connection.close();
    await this.site.stop();
  }
}

function kindOf(index: number): DeviceKind {
  return MAIN_KINDS[index % 7] ?? TWO_PHASE;
}
