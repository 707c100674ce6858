/**
 * TLS for every protocol. A caller gets the socket only after the server is verified, so no password or token can be
 * sent before that.
 */
import { once } from "node:events";
import { type Socket, connect as connectTcp, isIP } from "node:net";
import { type SecureContext, type TLSSocket, connect, createSecureContext } from "node:tls";
import { LRUCache } from "lru-cache";
import type { LoginGate, TlsEndpoint } from "../capability.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../error.ts";
import { deviceText } from "./device-text.ts";
import { CONNECT_TIMEOUT_MS, type SessionLimits, formatSeconds, remainingMs } from "./limits.ts";
import { certificateError } from "./verify-certificate.ts";

export interface TlsOptions extends SessionLimits {
  readonly alpn?: readonly string[];
  readonly timeoutMs?: number;
  /** A connected socket to use instead of a new one. */
  readonly socket?: Socket;
}

export function targetOf({ host, port }: Pick<TlsEndpoint, "host" | "port">): string {
  return `${isIP(host) === 6 ? `[${host}]` : host}:${String(port)}`;
}

/**
 * Connects and verifies the server; in mode `plaintext` the result is a TCP socket. The limits apply to connecting
 * only: the caller closes the socket. Throws only ProviderError.
 *
 * In TLS 1.3 a server rejects a client certificate after the handshake, so pass a socket error that comes before the
 * first reply to `connectionError`.
 */
export async function connectTls(endpoint: TlsEndpoint, options: TlsOptions): Promise<Socket> {
  const target = targetOf(endpoint);
  const context = endpoint.mode === "plaintext" ? undefined : secureContextOf(endpoint);
  const timeoutMs = remainingMs(target, options, options.timeoutMs ?? CONNECT_TIMEOUT_MS);
  let socket = options.socket ?? connectTcp({ host: endpoint.host, port: endpoint.port, noDelay: true });
  const timer = setTimeout(() => {
    const step = socket.connecting ? "answer" : "TLS handshake";
    socket.destroy(new Error(`no ${step} within ${formatSeconds(timeoutMs)}`));
  }, timeoutMs);
  try {
    socket.on("error", ignoreError);
    if (socket.connecting) await once(socket, "connect", { signal: options.signal });
    if (context === undefined) return socket;
    const secured = startHandshake(endpoint, socket, context, options.alpn);
    socket = secured.on("error", ignoreError);
    await once(secured, "secureConnect", { signal: options.signal });
    verifyServer(endpoint, secured);
    return secured;
  } catch (error) {
    socket.destroy();
    if (!options.signal.aborted) throw connectionError(endpoint, error);
    throw new ProviderError({ code: ProviderErrorCode.Cancelled, message: `connecting to ${target} was cancelled` });
  } finally {
    clearTimeout(timer);
  }
}

/** `connectTls` for a protocol whose first request carries a password or token. */
export async function connectForLogin(
  endpoint: TlsEndpoint,
  gate: LoginGate | undefined,
  options: TlsOptions,
): Promise<Socket> {
  const socket = await connectTls(endpoint, options);
  try {
    await gate?.enter();
    if (socket.destroyed) throw new Error("the connection was closed before the login");
    return socket;
  } catch (error) {
    socket.destroy();
    throw connectionError(endpoint, error);
  }
}

/** An error event without a listener would end the process; the socket's user sees it close. */
const ignoreError = (): undefined => undefined;

function startHandshake(
  endpoint: TlsEndpoint,
  socket: Socket,
  secureContext: SecureContext,
  alpn: readonly string[] | undefined,
): TLSSocket {
  const name = endpoint.serverName ?? endpoint.host;
  return connect({
    socket,
    secureContext,
    ...(isIP(name) === 0 ? { servername: name } : {}),
    ...(alpn === undefined ? {} : { ALPNProtocols: [...alpn] }),
    // Node still validates the chain; verifyServer acts on the result, since a pin can replace it.
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  });
}

function verifyServer(endpoint: TlsEndpoint, socket: TLSSocket): void {
  const certificate = socket.getPeerX509Certificate();
  if (certificate === undefined) throw new Error("the server sent no certificate");
  const chainError = socket.authorized ? undefined : String(socket.authorizationError);
  const error = certificateError(targetOf(endpoint), endpoint, { certificate, chainError });
  if (error !== undefined) throw error;
}

/** By CA, whose certificates are otherwise parsed at each login. No TLS session is resumed, so each server is still verified. */
const contexts = new LRUCache<string, SecureContext>({ max: 16 });

function secureContextOf(endpoint: TlsEndpoint): SecureContext {
  // A private key must not outlive its connection.
  if (endpoint.client !== undefined || endpoint.ca === undefined) return newSecureContext(endpoint);
  const context = contexts.get(endpoint.ca) ?? newSecureContext(endpoint);
  contexts.set(endpoint.ca, context);
  return context;
}

function newSecureContext(endpoint: TlsEndpoint): SecureContext {
  const { ca, client } = endpoint;
  const invalid = (problem: string, remedy: string): ProviderError =>
    new ProviderError({
      code: ProviderErrorCode.InvalidArgument,
      message: `invalid TLS settings for ${targetOf(endpoint)}: ${problem}`,
      remedy,
    });
  // Node would take an empty CA for "use the system's trust store".
  if (ca !== undefined && !ca.includes("CERTIFICATE-----"))
    throw invalid("the CA holds no certificate", "give --tls-ca a PEM file");
  try {
    return createSecureContext({
      minVersion: "TLSv1.2",
      ca,
      allowPartialTrustChain: ca !== undefined,
      cert: client?.certificate,
      key: client?.key,
      passphrase: client?.passphrase,
    });
  } catch (error) {
    throw invalid(
      `cannot load the client certificate (${reasonOf(error)})`,
      "check that certificate and key are PEM and belong together, and check the passphrase",
    );
  }
}

/** The error for a socket that failed before any request took effect. */
export function connectionError(endpoint: TlsEndpoint, error: unknown): ProviderError {
  if (isProviderError(error)) return error;
  const target = targetOf(endpoint);
  const reason = reasonOf(error);
  if (/wrong version number|packet length too long|unknown protocol|record layer failure/u.test(reason)) {
    return new ProviderError({
      code: ProviderErrorCode.ProtocolError,
      message: `${target} does not speak TLS`,
      remedy: "check the port and enable TLS on the device; in a lab, --plaintext connects without encryption",
    });
  }
  if (/alert.*(certificate|unknown ca|access denied)/u.test(reason)) {
    return new ProviderError({
      code: ProviderErrorCode.AuthenticationFailed,
      message: `${target} ${endpoint.client === undefined ? "requires a" : "rejected the"} client certificate (${reason})`,
      remedy: "give a certificate that the device trusts with --tls-cert",
    });
  }
  if (/alert|unsupported protocol|key too small/u.test(reason)) {
    return new ProviderError({
      code: ProviderErrorCode.ProtocolError,
      message: `the TLS handshake with ${target} failed: ${reason}`,
      remedy: "check that the port serves this protocol over TLS 1.2 or newer, and whether it needs --tls-cert",
    });
  }
  return new ProviderError({ code: ProviderErrorCode.Unreachable, message: `cannot connect to ${target}: ${reason}` });
}

function reasonOf(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(reasonOf).join("; ");
  if (!(error instanceof Error)) return deviceText(String(error));
  return deviceText("reason" in error && typeof error.reason === "string" ? error.reason : error.message);
}
