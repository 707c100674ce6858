/** The gNMI provider. Each connection is one gRPC channel. */
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { standardProfile } from "../../plan/device/standard-profile.ts";
import { replyTimeouts } from "../../plan/device/write-rules.ts";
import type { ConnectRequest, DeviceConnection, ListModules, Provider } from "../capability.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import type { ReadConfig } from "../read.ts";
import type { ProviderRegistry } from "../registry.ts";
import type { WatchConfig } from "../subscribe.ts";
import { GrpcChannel } from "../transport/grpc-channel.ts";
import type { WriteConfig } from "../write.ts";
import { announcementOf, listModules } from "./advertised-models.ts";
import { GnmiClient } from "./client/gnmi-client.ts";
import { gnmiOptionsOf, gnmiOptionsSchema } from "./gnmi-options.ts";
import type { GnmiSession } from "./gnmi-session.ts";
import { gnmiWriter } from "./gnmi-writer.ts";
import { readByGet } from "./read-config.ts";
import { readBySubscription, watchConfig } from "./subscriptions.ts";

export type GnmiConnection = DeviceConnection & ListModules & ReadConfig & WriteConfig & WatchConfig;

export const gnmiProvider = {
  name: "gnmi",
  defaultPorts: { tls: 9339 },
  profiles: [standardProfile("gnmi")],
  profileOptions: gnmiOptionsSchema,
  connect,
} as const satisfies Provider;

export function register(registry: ProviderRegistry): void {
  registry.register(gnmiProvider);
}

async function connect(request: ConnectRequest): Promise<GnmiConnection> {
  const channel = openChannel(request);
  const capabilities = await clientFor(channel, request.profile)
    .capabilities()
    .catch((error: unknown) => {
      channel.close();
      throw error;
    });
  const sessionFor = (profile: DeviceProfile): GnmiSession => ({
    client: clientFor(channel, profile),
    capabilities,
    profile,
    options: gnmiOptionsOf(profile),
  });
  const session = sessionFor(request.profile);
  const read = session.options.read === "subscribe" ? readBySubscription : readByGet;
  return {
    target: channel.target,
    address: channel.address,
    announcement: announcementOf(capabilities),
    listModules: () => listModules(session),
    readConfig: (schema) => read(session, schema),
    watchConfig: (schema) => watchConfig(session, schema),
    writer: (profile) => gnmiWriter(sessionFor(profile)),
    close: () => {
      channel.close();
      return Promise.resolve();
    },
  };
}

function openChannel({ endpoint, credentials, profile, signal, deadline }: ConnectRequest): GrpcChannel {
  if (endpoint.kind !== "tls")
    throw new ProviderError({ code: ProviderErrorCode.InvalidArgument, message: "gNMI does not run over SSH" });
  const maxReplyBytes = gnmiOptionsOf(profile).maxReplyMiB * 2 ** 20;
  return new GrpcChannel({ endpoint, credentials, signal, deadline, maxReplyBytes });
}

function clientFor(channel: GrpcChannel, profile: DeviceProfile): GnmiClient {
  return new GnmiClient(channel, { timeouts: replyTimeouts(profile), target: gnmiOptionsOf(profile).target });
}
