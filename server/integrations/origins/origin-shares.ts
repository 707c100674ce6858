/**
 * Counts how completely each origin states its devices, with the share of `tenure discover`. That costs a put for each
 * device, so it is done only when somebody asks for the status, and continues after the reply.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { OriginShare, OriginStatus } from "../../../contract/api/system/origins.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { DesiredDevice, ServiceState } from "../../../services/desired-state.ts";
import { lackingValues } from "../../../services/discovery/lacking-values.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import { isDefect } from "../../base/defect.ts";
import { originShare } from "../../intent/services/discovery.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

interface Counted extends Pick<OriginShare, "values" | "inFiles" | "lacking"> {
  /** At which it was last found valid. */
  readonly revision: number;
  /** Changes with the device's nodes and services. */
  readonly stamp: string;
}

interface Subject {
  readonly origin: string;
  readonly device: DeviceRecord;
}

const PATIENCE_MS = 3000;

export class OriginShares {
  readonly #context: RequestContext;
  /** By `keyOf`. */
  readonly #counted = new Map<string, Counted>();
  #counting: Promise<void> | undefined;

  constructor(context: RequestContext) {
    this.#context = context;
  }

  async addTo(statuses: readonly OriginStatus[]): Promise<readonly OriginStatus[]> {
    if (statuses.length === 0) return statuses;
    const { store } = this.#context;
    const revision = await store.currentRevision();
    const services = await store.services({ revision });
    const devices = await store.devices();
    const subjects = statuses.flatMap(({ origin }) => {
      const own = services.filter(({ details }) => isSubmitted({ directories: [origin] }, details?.origin));
      const ids = new Set(own.flatMap(({ targets }) => targets));
      return devices.flatMap((device) => (ids.has(device.id) ? { origin, device } : []));
    });
    this.#counting ??= this.#count(subjects, services, revision).finally(() => (this.#counting = undefined));
    await Promise.race([this.#counting, pause(PATIENCE_MS, undefined, { ref: false })]);
    return statuses.map((status) => {
      const own = subjects.filter(({ origin }) => origin === status.origin);
      return own.length === 0 ? status : { ...status, share: this.#sum(own, revision) };
    });
  }

  async close(): Promise<void> {
    await this.#counting;
  }

  /** A device that fails stays uncounted. */
  async #count(subjects: readonly Subject[], services: readonly ServiceState[], revision: number): Promise<void> {
    const { closing, logDefect } = this.#context;
    for (const subject of subjects) {
      if (closing.aborted) return;
      await this.#countDevice(subject, services, revision).catch((cause: unknown) => {
        if (isDefect(cause)) logDefect(new Error(`cannot count the share of ${subject.device.name}`, { cause }));
      });
    }
  }

  async #countDevice(subject: Subject, services: readonly ServiceState[], revision: number): Promise<void> {
    const { origin, device } = subject;
    const last = this.#counted.get(keyOf(subject));
    if (last?.revision === revision) return;
    const desired = await this.#context.store.desiredDevice(device.id, { revision });
    const stamp = desired === undefined ? "" : stampOf(desired, services);
    if (last?.stamp === stamp) return void this.#counted.set(keyOf(subject), { ...last, revision });
    const share = await originShare(this.#context, device, origin);
    if (share === undefined || (await this.#context.store.currentRevision()) !== revision) return;
    const { values, inFiles, rest } = share;
    this.#counted.set(keyOf(subject), { revision, stamp, values, inFiles, lacking: lackingValues(rest) });
  }

  #sum(subjects: readonly Subject[], revision: number): OriginShare {
    const counted = subjects.flatMap((subject) => {
      const found = this.#counted.get(keyOf(subject));
      return found?.revision === revision ? { ...found, name: subject.device.name } : [];
    });
    const total = (field: "values" | "inFiles" | "lacking"): number =>
      counted.reduce((sum, each) => sum + each[field], 0);
    const incomplete = counted.flatMap(({ name, lacking }) => (lacking > 0 ? name : []));
    return {
      devices: subjects.length,
      uncounted: subjects.length - counted.length,
      values: total("values"),
      inFiles: total("inFiles"),
      lacking: total("lacking"),
      incomplete: sortNaturally(incomplete, String),
    };
  }
}

function keyOf({ origin, device }: Subject): string {
  return `${device.id} ${origin}`;
}

/** Each write raises the newest revision of a node or a service, and each deletion lowers their number. */
function stampOf({ device, moduleSet, items }: DesiredDevice, all: readonly ServiceState[]): string {
  const services = all.filter(({ targets }) => targets.includes(device));
  const revisions = [...[...items.values()].map(({ since }) => since), ...services.map(({ revision }) => revision)];
  return [moduleSet, items.size, services.length, revisions.reduce((a, b) => Math.max(a, b), 0)].join();
}
