import { treeFromItems } from "../../codec/items.ts";
import { contentText } from "../../graph/documents/content-trees.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { Schema } from "../../model/schema.ts";

/** Records that a device was read now, and runs its desired configuration. For devices that exist only in the store. */
export async function recordDesiredAsRead(store: GraphStore, device: string, schema: Schema): Promise<void> {
  const desired = await store.desiredDevice(device);
  if (desired === undefined) throw new Error(`${device} is not imported`);
  const items = Array.from(desired.items.values(), ({ item }) => item);
  const content = await store.documents.put(contentText(must("desired state", treeFromItems(schema, items))));
  const { name, moduleSet } = desired;
  const time = new Date(store.clock.history().now).toISOString();
  const { versions, reads } = store.running;
  const author = { kind: "unknown" } as const;
  const profile = "netconf-generic";
  await versions.append({ device, name, profile, moduleSet, keyId: "none", content, time, source: "import", author });
  reads.update(device, { version: (await versions.latest(device))?.version, readAt: time });
}
