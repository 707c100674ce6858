/** The RESTCONF provider (RFC 8040). Each connection is one HTTP client with one socket at a time. */
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { ConnectRequest, DeviceConnection, FetchModule, ListModules, Provider } from "../capability.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import { type ReadConfig, readsOf } from "../read.ts";
import type { ReadState } from "../read-state.ts";
import type { ProviderRegistry } from "../registry.ts";
import { HttpChannel } from "../transport/http-channel.ts";
import type { WriteConfig } from "../write.ts";
import { RestconfClient } from "./client/restconf-client.ts";
import { restconfDiscovery } from "./module-discovery.ts";
import { readReplies } from "./read/read-config.ts";
import { readState } from "./read/read-state.ts";
import { restconfOptionsOf, restconfOptionsSchema } from "./restconf-options.ts";
import { openSession } from "./restconf-session.ts";
import { restconfWriter } from "./write/restconf-writer.ts";

export type RestconfConnection = DeviceConnection & ListModules & FetchModule & ReadConfig & ReadState & WriteConfig;

export const restconfProvider = {
  name: "restconf",
  defaultPorts: { tls: 443 },
  profiles: [standardProfile("restconf")],
  profileOptions: restconfOptionsSchema,
  connect,
} as const satisfies Provider;

export function register(registry: ProviderRegistry): void {
  registry.register(restconfProvider);
}

async function connect({ endpoint, profile, ...request }: ConnectRequest): Promise<RestconfConnection> {
  if (endpoint.kind !== "tls")
    throw new ProviderError({ code: ProviderErrorCode.InvalidArgument, message: "RESTCONF does not run over SSH" });
  const options = restconfOptionsOf(profile);
  const maxReplyBytes = Math.min(options.maxReplyMiB * 2 ** 20, request.maxMessageBytes ?? Infinity);
  const channel = new HttpChannel({ ...request, endpoint, maxReplyBytes });
  const client = new RestconfClient(channel, {
    timeouts: replyTimeouts(profile),
    redirects: options.redirects,
    errorRules: profile.errors,
  });
  const session = await openSession(client, profile, options).catch(async (error: unknown) => {
    await channel.close();
    throw error;
  });
  const { capabilities, contentId } = session;
  return {
    target: channel.target,
    address: channel.address,
    localAddress: channel.localAddress,
    announcement: [...capabilities, ...(contentId === undefined ? [] : [`content-id=${contentId}`])].sort(),
    ...restconfDiscovery(session),
    ...readsOf((schema, known) => readReplies(session, schema, known)),
    readState: (schema, path) => readState(session, schema, path),
    writer: (given) => restconfWriter({ ...session, profile: given }),
    close: () => channel.close(),
  };
}
