/** Opens a NETCONF session over SSH (RFC 6242) or TLS (RFC 7589). */
import { authenticationOf } from "../../plan/device/profile/authentication-rules.ts";
import type { ConnectRequest, TlsEndpoint } from "../capability.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import type { SessionLimits } from "../transport/limits.ts";
import { connectTls, connectionError, targetOf } from "../transport/tls-connection.ts";
import {
  type NetconfSession,
  type SessionOptions,
  openNetconfSession,
  startNetconfSession,
} from "./client/netconf-session.ts";

export function openSession(
  { endpoint, credentials, profile, signal, deadline, maxMessageBytes, trace }: ConnectRequest,
  listeners: Pick<SessionOptions, "onNotification"> = {},
): Promise<NetconfSession> {
  const options = {
    lineFeedAfterHello: profile.lineFeedAfterHello,
    timeouts: profile.timeouts,
    errorRules: profile.errors,
    limits: maxMessageBytes === undefined ? {} : { maxMessageBytes },
    signal,
    deadline,
    trace,
    ...listeners,
  };
  if (endpoint.kind === "tls") return openOverTls(endpoint, options);
  return openNetconfSession({
    ...options,
    ssh: { ...endpoint, credentials, trace, authentication: authenticationOf(profile) },
  });
}

const KEEPALIVE_MS = 15_000;

async function openOverTls(endpoint: TlsEndpoint, options: SessionOptions & SessionLimits): Promise<NetconfSession> {
  const target = targetOf(endpoint);
  if (endpoint.client === undefined || endpoint.mode === "plaintext") {
    throw new ProviderError({
      code: ProviderErrorCode.InvalidArgument,
      message: `NETCONF over TLS to ${target} needs a client certificate`,
      remedy: "give it with --tls-cert and its key in the credentials",
    });
  }
  const socket = (await connectTls(endpoint, options)).setKeepAlive(true, KEEPALIVE_MS);
  const ended = new Promise<ProviderError>((resolve) => {
    socket.once("close", () => {
      resolve(connectionError(endpoint, socket.errored ?? "the connection was closed"));
    });
  });
  const destroy = (): void => {
    socket.destroy();
  };
  const close = async (): Promise<void> => {
    socket.end();
    setImmediate(destroy);
    await ended;
  };
  try {
    return await startNetconfSession(
      {
        target,
        address: socket.remoteAddress,
        localAddress: socket.localAddress,
        stream: socket,
        ended,
        close,
        destroy,
      },
      options,
    );
  } catch (error) {
    destroy();
    // In TLS 1.3 the alert for a rejected client certificate arrives in place of the hello.
    throw socket.errored === null ? error : connectionError(endpoint, socket.errored);
  }
}
