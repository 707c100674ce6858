import type { DeviceReference } from "../../../contract/device-reference.ts";
import { ProviderError, ProviderErrorCode } from "../../../providers/error.ts";
import type { ProviderRegistry } from "../../../providers/registry.ts";
import { type ConfigEvent, canWatchConfig } from "../../../providers/subscribe.ts";
import { resolveEndpoint } from "../contact/resolve-endpoint.ts";
import type { DeviceDocuments } from "../device-documents.ts";
import { withOverrides } from "../device-session.ts";

/** Opens a session that outlasts activities, and yields the device's notifications. Throws when the session ends. */
export async function* configEvents(
  { registry, documents }: { readonly registry: ProviderRegistry; readonly documents: DeviceDocuments },
  device: DeviceReference,
  signal: AbortSignal,
): AsyncGenerator<ConfigEvent> {
  const profile = withOverrides((await documents.knowledgeOf(device)).profile, device);
  const login = await resolveEndpoint(device, (digest) => documents.get(digest));
  const connection = await registry
    .getEnabled(device.provider)
    .connect({ ...login, profile, signal, deadline: Infinity });
  try {
    if (!canWatchConfig(connection))
      throw new ProviderError({
        code: ProviderErrorCode.CapabilityMissing,
        message: `no change notifications over ${device.provider}`,
      });
    yield* connection.watchConfig(await documents.schemaOf(device));
  } finally {
    await connection.close();
  }
}
