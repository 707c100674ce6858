/** A pull reads one revision, so that it ends although other changes are applied meanwhile. */
import type { GraphStore } from "../../../graph/store.ts";
import { conflict } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { heldDevices } from "./held-devices.ts";

export interface Moment {
  readonly revision: number;
  /** Its store shows that revision as the current one. */
  readonly context: ServerContext;
  /** The procedure, by device id. */
  readonly held: ReadonlyMap<string, string>;
}

const ATTEMPTS = 10;

/** Procedures and the records of applied files have no revision, so they are read at once, between two revisions. */
export async function presentMoment(context: ServerContext): Promise<Moment> {
  const { store } = context;
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    const revision = await store.currentRevision();
    const held = await heldDevices(context);
    const pinned = { ...context, store: storeAt(store, revision) };
    if ((await store.currentRevision()) === revision) return { revision, context: pinned, held };
  }
  throw conflict("stale-basis", "desired state keeps changing. No file was changed", "repeat the command");
}

function storeAt(store: GraphStore, revision: number): GraphStore {
  const pin = { revision };
  return {
    ...store,
    origins: { ...store.origins, table: store.origins.table },
    originFiles: { ...store.originFiles, table: store.originFiles.table },
    currentRevision: () => Promise.resolve(revision),
    desiredDevice: (device, at = pin) => store.desiredDevice(device, at),
    desiredState: (part, at = pin) => store.desiredState(part, at),
    services: (at = pin) => store.services(at),
    service: (name, at = pin) => store.service(name, at),
    serviceEnds: (at = pin) => store.serviceEnds(at),
    linksOf: (service, at = pin) => store.linksOf(service, at),
    definitions: (at = pin) => store.definitions(at),
    moduleSetsAt: (at = pin) => store.moduleSetsAt(at),
  };
}
