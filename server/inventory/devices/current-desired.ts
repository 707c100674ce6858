import type { GraphStore } from "../../../graph/store.ts";

export type DesiredNow = Pick<
  GraphStore,
  "documents" | "devices" | "everyDevice" | "services" | "definitions" | "desiredDevice" | "desiredState" | "linksOf"
>;

/**
 * A consistent view of desired state at the current revision. A later commit is not visible, and makes the compiled
 * change stale. Device records have no revision and are read live. Fleet-sized lists are read once.
 */
export async function desiredNow(store: DesiredNow & Pick<GraphStore, "currentRevision">): Promise<DesiredNow> {
  const at = { revision: await store.currentRevision() };
  return {
    documents: store.documents,
    devices: () => store.devices(),
    everyDevice: () => store.everyDevice(),
    services: once(() => store.services(at)),
    definitions: once(() => store.definitions(at)),
    desiredDevice: (device) => store.desiredDevice(device, at),
    desiredState: (part) => store.desiredState(part, at),
    linksOf: (service) => store.linksOf(service, at),
  };
}

function once<T>(read: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => (result ??= read());
}
