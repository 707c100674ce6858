/**
 * The activities that speak to devices. They know no protocol: a connection's capabilities do. They share no disk with
 * the owner of the graph: documents, fence and decisions come over its API.
 */
import type { DeviceActivities } from "../../contract/activities.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import type { SecretBox } from "../../runtime/secrets/secrets.ts";
import { createContactActivities } from "./contact/contact-activities.ts";
import { DeviceDocuments } from "./device-documents.ts";
import { createDeviceReadActivities } from "./device-read-activities.ts";
import { createDeviceWriteActivities } from "./device-write-activities.ts";
import { translated } from "../to-application-failure.ts";

export interface DeviceActivityOptions {
  readonly registry: ProviderRegistry;
  readonly owner: ServerClient;
  readonly secrets: SecretBox;
}

export function createDeviceActivities({ registry, owner, secrets }: DeviceActivityOptions): DeviceActivities {
  const documents = new DeviceDocuments(owner, secrets);
  return translated<DeviceActivities>({
    ...createContactActivities({ registry, owner, secrets, documents }),
    ...createDeviceReadActivities({ registry, owner, secrets, documents }),
    ...createDeviceWriteActivities({ registry, owner, secrets, documents }),
  });
}
