/**
 * Counts how completely each origin states its devices, with the share of `tenure discover`. That costs a put for each
 * device, so it is done only for a request that asks for the shares, and continues after the reply.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { OriginShare, OriginStatus } from "../../../contract/api/system/origins.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { DesiredDevice, ServiceState } from "../../../services/desired-state.ts";
import { lackingValues } from "../../../services/discovery/lacking-values.ts";
import { statedShare } from "../../../services/discovery/stated-share.ts";
import { unstatedValues } from "../../../services/discovery/unstated-values.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import { isDefect } from "../../base/defect.ts";
import { originSurvey } from "../../intent/services/discovery.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { type Countable, StampedCounts } from "./stamped-counts.ts";

type Counted = Pick<OriginShare, "values" | "inFiles" | "lacking">;

interface Subject {
  readonly origin: string;
  readonly device: DeviceRecord;
}

const PATIENCE_MS = 3000;

export class OriginShares {
  readonly #context: RequestContext;
  /** By `keyOf`. */
  readonly #counts: StampedCounts<Counted>;

  constructor(context: RequestContext) {
    this.#context = context;
    this.#counts = new StampedCounts(
      async (revision) => !context.closing.aborted && (await context.store.currentRevision()) === revision,
    );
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
    const countables = subjects.map((each) => this.#countable(each, services, revision));
    await Promise.race([this.#counts.pass(countables, revision), pause(PATIENCE_MS, undefined, { ref: false })]);
    return statuses.map((status) => {
      const own = subjects.filter(({ origin }) => origin === status.origin);
      return own.length === 0 ? status : { ...status, share: this.#sum(own, revision) };
    });
  }

  async close(): Promise<void> {
    await this.#counts.idle();
  }

  #countable(subject: Subject, services: readonly ServiceState[], revision: number): Countable<Counted> {
    const { device } = subject;
    const { store, logDefect } = this.#context;
    return {
      key: keyOf(subject),
      stamp: async () => {
        const desired = await store.desiredDevice(device.id, { revision });
        return desired === undefined ? "" : stampOf(desired, services);
      },
      count: () => countShare(this.#context, subject),
      report: (cause) => {
        if (isDefect(cause)) logDefect(new Error(`cannot count the share of ${device.name}`, { cause }));
      },
    };
  }

  #sum(subjects: readonly Subject[], revision: number): OriginShare {
    const counted = subjects.flatMap((subject) => {
      const found = this.#counts.get(keyOf(subject), revision);
      return found === undefined ? [] : { ...found, name: subject.device.name };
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

async function countShare(context: RequestContext, { origin, device }: Subject): Promise<Counted | undefined> {
  const found = await originSurvey(context, device.id, origin);
  if (found === undefined) return undefined;
  const share = await statedShare(found.survey, found.options);
  // The rest has every secret that an empty device would not get, whether or not a document refers to it.
  const secrets = unstatedValues(found.survey).filter(({ isSecret }) => isSecret);
  return { values: share.values, inFiles: share.inFiles, lacking: lackingValues(share.rest) + secrets.length };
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
