/** HTTP/1.1 to one device, on the shared TLS code. Sends each request once for each login, and follows no redirect. */
import { Client, type Dispatcher, errors } from "undici";
import type { TraceListener } from "../../model/trace.ts";
import type { Credentials, TlsEndpoint } from "../capability.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../error.ts";
import { type ReplyFailure, RpcEffect, classifyReplyFailure } from "./classify-error.ts";
import { deviceText } from "./device-text.ts";
import { CONNECT_TIMEOUT_MS, type SessionLimits, remainingMs } from "./limits.ts";
import { loginError, timeoutError } from "./request-errors.ts";
import { connectForLogin, connectionError, targetOf } from "./tls-connection.ts";
import { RequestLogin, type SessionCredentials } from "./request-login.ts";

export interface HttpChannelOptions extends SessionLimits, SessionCredentials {
  readonly endpoint: TlsEndpoint;
  readonly maxReplyBytes: number;
  readonly trace?: TraceListener | undefined;
}

export interface HttpRequest {
  /** For messages. Holds no secret, which `path` may. */
  readonly name: string;
  readonly method: "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Percent-encoded, with its query. Sent as it is. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** For the whole reply, so that a slow trickle ends too. */
  readonly timeoutMs: number;
  readonly effect: RpcEffect;
}

export interface HttpReply {
  readonly status: number;
  /** By lower-case name. */
  readonly header: (name: string) => string | undefined;
  readonly body: Uint8Array;
}

const REMEDIES: Partial<Record<ProviderErrorCode, string>> = {
  [ProviderErrorCode.LimitExceeded]: "raise options.maxReplyMiB in the device profile",
  [ProviderErrorCode.ProtocolError]: "check that this port serves RESTCONF, and options.root in the device profile",
};

/** Any other may hold a session's cookie. */
const TRACED_HEADERS = ["content-type", "etag", "last-modified", "location", "allow", "accept-patch", "server"];

export class HttpChannel {
  /** `host:port`. */
  readonly target: string;
  /** The URL that the device knows itself by. */
  readonly origin: URL;
  /** The credentials, as a reply could echo them. */
  readonly secrets: readonly string[];
  readonly #options: HttpChannelOptions;
  readonly #login: RequestLogin<Readonly<Record<string, string>>>;
  readonly #client: Client;
  #address: string | undefined;
  #localAddress: string | undefined;
  #connectTimeoutMs = CONNECT_TIMEOUT_MS;
  #hasAnswered = false;

  constructor(options: HttpChannelOptions) {
    const { endpoint, maxReplyBytes } = options;
    this.#options = options;
    this.target = targetOf(endpoint);
    this.origin = originOf(endpoint);
    this.#login = new RequestLogin(options, (credentials) => loginHeaders(this.target, credentials));
    this.secrets = this.#login.secrets;
    this.#client = new Client(this.origin, {
      headersTimeout: 0,
      bodyTimeout: 0,
      maxResponseSize: maxReplyBytes,
      connect: (_, done) => {
        const settings = { ...options, alpn: ["http/1.1"], timeoutMs: this.#connectTimeoutMs };
        connectForLogin(endpoint, options.credentials.gate, settings).then(
          (socket) => {
            this.#address = socket.remoteAddress;
            this.#localAddress = socket.localAddress;
            done(null, socket);
          },
          (error: unknown) => done(connectionError(endpoint, error), null),
        );
      },
    });
  }

  /** The device's IP address, once connected. */
  get address(): string | undefined {
    return this.#address;
  }

  get localAddress(): string | undefined {
    return this.#localAddress;
  }

  /** Resolves with a complete reply of any status. Throws only ProviderError. */
  async send(request: HttpRequest): Promise<HttpReply> {
    const reply = await this.#sendOnce(request).catch((error: unknown) => {
      this.#trace(request, undefined);
      throw error;
    });
    this.#trace(request, reply);
    if (reply.status === 401) return this.#login.switchAfterRejection() ? this.send(request) : reply;
    this.#login.noteAccepted();
    // Anybody may get host-meta, a redirect or an error page.
    if (reply.status < 300 && !request.path.startsWith("/.well-known/")) this.#options.credentials.gate?.accepted();
    return reply;
  }

  /** A request is reported with its reply, so that those which overlap stay in pairs. */
  #trace({ method, path, headers, body = "" }: HttpRequest, reply: HttpReply | undefined): void {
    const { trace } = this.#options;
    if (trace === undefined) return;
    const sent = Object.entries(headers).map((header) => header.join(": "));
    trace({ kind: "sent", text: [`${method} ${path}`, ...sent, "", body].join("\n"), secrets: this.secrets });
    if (reply === undefined) return;
    const received = TRACED_HEADERS.flatMap((name) => reply.header(name)?.replace(/^/u, `${name}: `) ?? []);
    trace({ kind: "received", text: [reply.status, ...received, "", Buffer.from(reply.body).toString()].join("\n") });
  }

  async #sendOnce(request: HttpRequest): Promise<HttpReply> {
    const { method, path, headers, body = null } = request;
    const { signal } = this.#options;
    const timeoutMs = remainingMs(this.target, this.#options, request.timeoutMs);
    this.#connectTimeoutMs = Math.min(timeoutMs, CONNECT_TIMEOUT_MS);
    const ended = new AbortController();
    const end = (): void => ended.abort();
    const timer = setTimeout(end, timeoutMs);
    signal.addEventListener("abort", end);
    try {
      const sent = { method, path, body, headers: { "user-agent": "tenure", ...headers, ...this.#login.current } };
      const response = await this.#client.request({ ...sent, signal: ended.signal, idempotent: false });
      this.#hasAnswered = true;
      return await replyOf(response);
    } catch (error) {
      // An error of connectForLogin: nothing was sent.
      if (isProviderError(error)) throw error;
      if (signal.aborted) throw this.failure(request, "cancelled", "cancelled");
      if (ended.signal.aborted) throw timeoutError({ ...request, target: this.target, timeoutMs });
      throw this.#broken(request, error);
    } finally {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
    }
  }

  /** The error for a request that was sent and has no usable reply. */
  failure({ name, effect }: HttpRequest, failure: ReplyFailure, reason: string): ProviderError {
    const code = classifyReplyFailure(failure, effect);
    const remedy = REMEDIES[code];
    const message = `${name} on ${this.target} failed: ${deviceText(reason, this.secrets)}`;
    return new ProviderError({ code, message, ...(remedy === undefined ? {} : { remedy }) });
  }

  close(): Promise<void> {
    return this.#client.destroy();
  }

  #broken(request: HttpRequest, error: unknown): ProviderError {
    const { endpoint, maxReplyBytes } = this.#options;
    if (error instanceof errors.ResponseExceededMaxSizeError)
      return this.failure(request, "too-large", `the reply exceeds ${String(maxReplyBytes / 2 ** 20)} MiB`);
    if (error instanceof errors.HTTPParserError || error instanceof errors.HeadersOverflowError)
      return this.failure(request, "malformed", "the reply is not valid HTTP/1.1");
    const reason = error instanceof Error ? error.message : String(error);
    if (this.#hasAnswered || request.effect !== RpcEffect.None)
      return this.failure(request, "lost", `the connection ended before the reply was complete (${reason})`);
    const first = connectionError(endpoint, error);
    const needed = endpoint.mode === "plaintext" ? "TLS" : "a client certificate that it trusts";
    return first.retryable ? connectionError(endpoint, `${reason}; the server may require ${needed}`) : first;
  }
}

async function replyOf({ statusCode, headers, body }: Dispatcher.ResponseData): Promise<HttpReply> {
  return { status: statusCode, header: (name) => [headers[name]].flat()[0], body: await body.bytes() };
}

function originOf(endpoint: TlsEndpoint): URL {
  // A URL cannot hold the zone of an IPv6 address.
  const host = (endpoint.serverName ?? endpoint.host).replace(/%.*/u, "");
  const url = URL.parse(`${endpoint.mode === "plaintext" ? "http" : "https"}://${targetOf({ ...endpoint, host })}`);
  if (url !== null) return new URL(url.origin);
  throw new ProviderError({
    code: ProviderErrorCode.InvalidArgument,
    message: `${deviceText(host)} is not a valid host name`,
  });
}

function loginHeaders(target: string, { username, proof }: Credentials): Readonly<Record<string, string>> {
  switch (proof.kind) {
    case "certificate":
      return {};
    case "password":
      if (username.includes(":"))
        throw loginError(target, "HTTP Basic cannot carry a user name with a colon", "use another user or a token");
      return { authorization: `Basic ${Buffer.from(`${username}:${proof.password}`).toString("base64")}` };
    case "token":
      if (/[^!-~]/u.test(proof.token))
        throw loginError(target, "an HTTP header cannot carry this token", "use printable ASCII without spaces");
      return { authorization: `Bearer ${proof.token}` };
    case "private-key":
    case "agent":
      throw loginError(target, "HTTP does not take SSH keys", "use a password, a token or a client certificate");
  }
}
