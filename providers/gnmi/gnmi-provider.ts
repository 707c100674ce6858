/** The gNMI provider. Each connection is one gRPC channel. */
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { ConnectRequest, DeviceConnection, ListModules, Provider } from "../capability.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import { type ReadConfig, readsOf } from "../read.ts";
import type { ReadState } from "../read-state.ts";
import type { ProviderRegistry } from "../registry.ts";
import type { WatchConfig } from "../subscribe.ts";
import { GrpcChannel } from "../transport/grpc-channel.ts";
import { grpcStatusOf } from "../transport/grpc-error.ts";
import type { WriteConfig } from "../write.ts";
import { announcementOf, listModules } from "./advertised-models.ts";
import { GnmiClient } from "./client/gnmi-client.ts";
import { gnmiOptionsOf, gnmiOptionsSchema } from "./gnmi-options.ts";
import type { GnmiSession } from "./gnmi-session.ts";
import { gnmiWriter } from "./gnmi-writer.ts";
import { readByGet } from "./read-config.ts";
import { readState } from "./read-state.ts";
import { readBySubscription, watchConfig } from "./subscriptions.ts";

export type GnmiConnection = DeviceConnection & ListModules & ReadConfig & ReadState & WriteConfig & WatchConfig;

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
  const { profile } = request;
  const options = gnmiOptionsOf(profile);
  const channel = openChannel(request, options.maxReplyMiB * 2 ** 20);
  const client = new GnmiClient(channel, { timeouts: replyTimeouts(profile), target: options.target });
  const capabilities = await client.capabilities().catch((error: unknown) => {
    if (grpcStatusOf(error) === "UNIMPLEMENTED") return undefined;
    channel.close();
    throw error;
  });
  const session: GnmiSession = { client, capabilities, profile, options };
  const read = options.read === "subscribe" ? readBySubscription : readByGet;
  return {
    target: channel.target,
    address: channel.address,
    localAddress: channel.localAddress,
    announcement: announcementOf(capabilities ?? {}),
    listModules: () => listModules(session),
    ...readsOf((schema) => read(session, schema)),
    readState: (schema, path) => readState(session, schema, path),
    watchConfig: (schema) => watchConfig(session, schema),
    // The options stay those of the connection: a Set must address the target and origin that were read.
    writer: (given) => gnmiWriter({ ...session, profile: given }),
    close: () => {
      channel.close();
      return Promise.resolve();
    },
  };
}

function openChannel(
  { endpoint, profile, maxMessageBytes = Infinity, ...request }: ConnectRequest,
  maxReplyBytes: number,
): GrpcChannel {
  if (endpoint.kind !== "tls")
    throw new ProviderError({ code: ProviderErrorCode.InvalidArgument, message: "gNMI does not run over SSH" });
  return new GrpcChannel({
    ...request,
    endpoint,
    maxReplyBytes,
    maxMessageBytes: Math.min(maxMessageBytes, maxReplyBytes),
    errorRules: profile.errors,
  });
}
