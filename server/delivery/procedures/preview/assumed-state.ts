/** Reads of desired state with revisions that are not committed. They follow the revision `base`, and are numbered on. */
import type { AtRevision } from "../../../../graph/reads.ts";
import type { DesiredReads } from "../../../../graph/reads/desired-reads.ts";
import { compareText } from "../../../../model/compare-text.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import type { DesiredDevice, DesiredState, RevisionBody, ServiceLink } from "../../../../services/desired-state.ts";
import { linkText } from "../../../../services/ownership/link-index.ts";
import { stateAfter, written } from "../../../../services/put/memory/state-after.ts";

type Documents = Pick<DesiredState, "services" | "definitions">;

/** Is told of each device that the body with this index writes. */
type OnWritten = (index: number, before: DesiredDevice, after: DesiredDevice) => Promise<void>;

export class AssumedState {
  readonly #store: DesiredReads;
  readonly #base: number;
  readonly #bodies: readonly RevisionBody[];
  readonly #onWritten: OnWritten;
  /** Caches of goals and trees know a device by the identity of its items. */
  readonly #devices = new Map<string, Promise<DesiredDevice | undefined>>();
  readonly #documents = new Map<number, Promise<Documents>>();

  constructor(store: DesiredReads, base: number, bodies: readonly RevisionBody[], onWritten: OnWritten) {
    this.#store = store;
    this.#base = base;
    this.#bodies = bodies;
    this.#onWritten = onWritten;
  }

  get revision(): number {
    return this.#base + this.#bodies.length;
  }

  /** The committed revision on which one rests. */
  committed({ revision = this.revision }: AtRevision = {}): AtRevision {
    return { revision: Math.min(revision, this.#base) };
  }

  /** The newest assumed revision that writes the device. */
  lastWrite(device: string, at?: AtRevision): number | undefined {
    return this.#upTo(at)
      .filter(({ body }) => body.devices.some((each) => each.device === device))
      .at(-1)?.revision;
  }

  device(id: string, at?: AtRevision): Promise<DesiredDevice | undefined> {
    const revision = this.lastWrite(id, at);
    if (revision === undefined) return this.#store.desiredDevice(id, this.committed(at));
    return getOrCreate(this.#devices, `${id} ${String(revision)}`, async () => {
      const before = await this.device(id, { revision: revision - 1 });
      const index = revision - this.#base - 1;
      const writes = this.#bodies[index]?.devices.find(({ device }) => device === id);
      if (before === undefined || writes === undefined) return undefined;
      const after = written(before, writes, revision);
      await this.#onWritten(index, before, after);
      return after;
    });
  }

  documents(at?: AtRevision): Promise<Documents> {
    return getOrCreate(this.#documents, at?.revision ?? this.revision, async () => {
      const stored = await this.#store.desiredState({ devices: [], services: "all" }, this.committed(at));
      let state = stored;
      for (const { body, revision } of this.#upTo(at))
        if (writesDocuments(body)) state = stateAfter({ ...state, revision: revision - 1 }, { ...body, devices: [] });
      const services = [...state.services.values()]
        .map((each) => ({ ...each, paused: stored.services.get(each.name)?.paused ?? false }))
        .sort((a, b) => compareText(a.name, b.name));
      return { services: new Map(services.map((each) => [each.name, each])), definitions: state.definitions };
    });
  }

  async links(service: string, at?: AtRevision): Promise<readonly ServiceLink[]> {
    const stored = await this.#store.linksOf(service, this.committed(at));
    const links = new Map(stored.map((link) => [`${link.device} ${linkText(link)}`, link]));
    for (const { device, putLinks, removeLinks } of this.#upTo(at).flatMap(({ body }) => body.devices)) {
      for (const link of removeLinks) links.delete(`${device} ${linkText(link)}`);
      for (const link of putLinks) if (link.service === service) links.set(`${device} ${linkText(link)}`, link);
    }
    return [...links.values()].sort((a, b) => compareText(a.path, b.path));
  }

  #upTo({ revision = this.revision }: AtRevision = {}): readonly { body: RevisionBody; revision: number }[] {
    const bodies = this.#bodies.slice(0, Math.max(0, revision - this.#base));
    return bodies.map((body, index) => ({ body, revision: this.#base + index + 1 }));
  }
}

function writesDocuments({ services, statuses, definitions, removedDefinitions = [] }: RevisionBody): boolean {
  return services.length + statuses.length + definitions.length + removedDefinitions.length > 0;
}
