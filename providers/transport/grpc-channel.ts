/** One gRPC connection to a device, with deadlines and size limits. No call is ever repeated. */
import type { Socket } from "node:net";
import {
  CallCredentials,
  type CallOptions,
  Client,
  type MethodDefinition,
  type Metadata,
  type ServiceError,
  status as Status,
} from "@grpc/grpc-js";
import type { TraceListener } from "../../model/trace.ts";
import type { ErrorRule } from "../../plan/device/profile/error-rules.ts";
import type { TlsEndpoint } from "../capability.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../error.ts";
import { RpcEffect } from "./classify-error.ts";
import { HandshakeCredentials, loginMetadata } from "./grpc-credentials.ts";
import { type GrpcStatus, type SentCall, grpcError, malformedError, tooLargeError } from "./grpc-error.ts";
import { type CallTrace, traceCall } from "./grpc-trace.ts";
import { type SessionLimits, formatSeconds, remainingMs } from "./limits.ts";
import { connectForLogin, connectionError, targetOf } from "./tls-connection.ts";
import { RequestLogin, type SessionCredentials } from "./request-login.ts";

export interface GrpcChannelOptions extends SessionLimits, SessionCredentials {
  readonly endpoint: TlsEndpoint;
  /** For the messages of a streamed reply together. */
  readonly maxReplyBytes: number;
  readonly maxMessageBytes: number;
  readonly errorRules?: readonly ErrorRule[] | undefined;
  readonly trace?: TraceListener | undefined;
}

export interface GrpcCall<Response> {
  /** For messages, such as `Get /interfaces`. */
  readonly name: string;
  readonly timeoutMs: number;
  /** Default: none. */
  readonly effect?: RpcEffect;
  /** Secrets in the request, which errors must not repeat. */
  readonly secrets?: readonly string[];
  /** Finds a failure that the server reports inside a response. */
  readonly failureIn?: (response: Response) => GrpcStatus | undefined;
}

export interface GrpcStreamCall<Response> extends GrpcCall<Response> {
  /** The time-out and the size limit apply to all responses together, up to the one for which this is true. */
  readonly endsLimits: (response: Response) => boolean;
}

interface Attempt {
  readonly options: CallOptions;
  readonly timeoutMs: number;
  readonly noteHeaders: (headers: Metadata) => void;
  readonly describe: () => SentCall;
  readonly errorOf: (status: GrpcStatus) => ProviderError;
}

const FRAME_HEADER_BYTES = 5;

export class GrpcChannel {
  readonly target: string;
  readonly #options: GrpcChannelOptions;
  readonly #login: RequestLogin<Metadata>;
  readonly #client: Client;
  readonly #closed = new AbortController();
  #socket: Socket | undefined;
  #socketError: unknown;
  #address: string | undefined;
  #localAddress: string | undefined;

  /** Connects with the first call. */
  constructor(options: GrpcChannelOptions) {
    const { endpoint } = options;
    this.target = targetOf(endpoint);
    this.#options = options;
    this.#login = new RequestLogin(options, (login) => loginMetadata(this.target, login));
    const credentials = new HandshakeCredentials({
      secure: endpoint.mode !== "plaintext",
      handshake: (socket) => this.#handshake(socket),
    });
    this.#client = new Client(`dns:${this.target}`, credentials, {
      "grpc.max_receive_message_length": options.maxMessageBytes,
      "grpc.default_authority": targetOf({ host: endpoint.serverName ?? endpoint.host, port: endpoint.port }),
      "grpc.enable_retries": 0,
      "grpc.enable_http_proxy": 0,
      "grpc.enable_channelz": 0,
      "grpc.service_config_disable_resolution": 1,
      "grpc.use_local_subchannel_pool": 1,
      "grpc.primary_user_agent": "tenure",
      "grpc-node.flow_control_window": 4 * 2 ** 20,
    });
    options.signal.addEventListener("abort", this.close);
    if (options.signal.aborted) this.close();
  }

  /** The peer's IP address, once connected. */
  get address(): string | undefined {
    return this.#address;
  }

  get localAddress(): string | undefined {
    return this.#localAddress;
  }

  /** Calls in flight fail. */
  readonly close = (): void => {
    this.#options.signal.removeEventListener("abort", this.close);
    this.#closed.abort();
    this.#client.close();
    this.#socket?.destroy();
  };

  async unary<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: Request,
    call: GrpcCall<Response>,
  ): Promise<Response> {
    // A device may tell anybody its capabilities.
    const gate = method.path.endsWith("/Capabilities") ? undefined : this.#options.credentials.gate;
    gate?.proving();
    try {
      const response = await this.#unaryOnce(method, request, call);
      this.#login.noteAccepted();
      gate?.accepted();
      return response;
    } catch (error) {
      const isRejected = isProviderError(error) && error.code === "AuthenticationFailed";
      if (isRejected && this.#login.switchAfterRejection()) return this.unary(method, request, call);
      throw error;
    }
  }

  /** Reads the reply as a stream: the unary call of grpc-js hangs until its deadline if a second message arrives. */
  #unaryOnce<Request, Response>(
    { path, requestSerialize, responseDeserialize }: MethodDefinition<Request, Response>,
    request: Request,
    call: GrpcCall<Response>,
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      const attempt = this.#attempt(call);
      const options = { ...attempt.options, deadline: Date.now() + attempt.timeoutMs };
      const stream = this.#client.makeServerStreamRequest(
        path,
        requestSerialize,
        responseDeserialize,
        request,
        options,
      );
      const responses: Response[] = [];
      const trace = this.#trace(path, request, call);
      if (trace !== undefined) stream.on("data", trace.received).on("error", trace.failed);
      stream.on("metadata", attempt.noteHeaders);
      stream.on("error", (status: ServiceError) => reject(attempt.errorOf(status)));
      stream.on("data", (response: Response) => {
        if (responses.push(response) === 1) return;
        reject(malformedError(attempt.describe(), "more than one message"));
        stream.cancel();
      });
      stream.on("end", () => {
        const [response] = responses;
        const failure = response === undefined ? undefined : call.failureIn?.(response);
        if (response === undefined) reject(malformedError(attempt.describe(), "no complete message"));
        else if (failure === undefined) resolve(response);
        else reject(attempt.errorOf(failure));
      });
    });
  }

  /** Sends one request on a bidirectional stream and yields the responses. Leaving the loop cancels the call. */
  async *stream<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: Request,
    call: GrpcStreamCall<Response>,
  ): AsyncGenerator<Response, void> {
    const attempt = this.#attempt(call);
    const decode = (bytes: Buffer): [Response, number] => [method.responseDeserialize(bytes), bytes.length];
    const stream = this.#client.makeBidiStreamRequest(method.path, method.requestSerialize, decode, attempt.options);
    stream.on("metadata", attempt.noteHeaders);
    // The cancellation below arrives as an error event after the loop has ended.
    stream.on("error", () => undefined);
    const timer = setTimeout(() => {
      stream.destroy(attempt.errorOf({ code: Status.DEADLINE_EXCEEDED, details: "" }));
    }, attempt.timeoutMs);
    const { maxReplyBytes } = this.#options;
    let budget = maxReplyBytes;
    const trace = this.#trace(method.path, request, call);
    try {
      this.#options.credentials.gate?.proving();
      stream.write(request);
      for await (const [response, size] of stream as AsyncIterable<[Response, number]>) {
        budget -= FRAME_HEADER_BYTES + size;
        if (budget < 0) throw tooLargeError({ ...attempt.describe(), maxReplyBytes });
        trace?.received(response);
        const failure = call.failureIn?.(response);
        if (failure !== undefined) throw attempt.errorOf(failure);
        this.#options.credentials.gate?.accepted();
        if (call.endsLimits(response)) {
          clearTimeout(timer);
          budget = Infinity;
        }
        yield response;
      }
    } catch (error) {
      if (isStatus(error)) trace?.failed(error);
      throw isStatus(error) ? attempt.errorOf(error) : error;
    } finally {
      clearTimeout(timer);
      stream.cancel();
    }
  }

  #trace<Response>(path: string, request: unknown, { secrets }: GrpcCall<Response>): CallTrace | undefined {
    const { trace } = this.#options;
    return trace && traceCall(trace, path, request, secrets);
  }

  #limits(): SessionLimits {
    return { signal: this.#closed.signal, deadline: this.#options.deadline };
  }

  async #handshake(tcp: Socket): Promise<Socket> {
    this.#socketError = undefined;
    this.#address = tcp.remoteAddress;
    this.#localAddress = tcp.localAddress;
    // TCP keepalive finds a dead subscription; devices drop clients that send HTTP/2 pings too often.
    tcp.setKeepAlive(true, 30_000);
    try {
      const { endpoint, credentials } = this.#options;
      this.#socket = await connectForLogin(endpoint, credentials.gate, {
        ...this.#limits(),
        socket: tcp,
        alpn: ["h2"],
      });
      return this.#socket.on("error", (error) => (this.#socketError ??= error));
    } catch (error) {
      this.#socketError = error;
      throw error;
    }
  }

  #attempt<Response>(call: GrpcCall<Response>): Attempt {
    const timeoutMs = remainingMs(this.target, this.#limits(), call.timeoutMs);
    let isSent = false;
    let contentType: string | undefined;
    const noteHeaders = (headers: Metadata): void => {
      contentType = headers.get("content-type")[0]?.toString();
    };
    // grpc-js asks for the metadata when the call has a verified connection, right before it sends.
    const credentials = CallCredentials.createFromMetadataGenerator((_call, done) => {
      isSent = true;
      done(null, this.#login.current.clone());
    });
    const describe = (): SentCall => ({
      target: this.target,
      name: call.name,
      effect: isSent ? (call.effect ?? RpcEffect.None) : RpcEffect.None,
      secrets: [...this.#login.secrets, ...(call.secrets ?? [])],
      timeoutMs,
      maxReplyBytes: this.#options.maxMessageBytes,
      contentType,
      cancelled: this.#closed.signal.aborted,
    });
    const errorOf = (status: GrpcStatus): ProviderError =>
      isSent || this.#closed.signal.aborted
        ? grpcError(describe(), status, this.#options.errorRules)
        : this.#connectError(status, timeoutMs);
    return { options: { credentials }, timeoutMs, noteHeaders, describe, errorOf };
  }

  #connectError({ code, details }: GrpcStatus, timeoutMs: number): ProviderError {
    const { endpoint } = this.#options;
    if (details.includes("Protocol error")) {
      return new ProviderError({
        code: ProviderErrorCode.ProtocolError,
        message: `${this.target} does not speak gRPC`,
        remedy: `check the port${endpoint.mode === "plaintext" ? ", and whether the device requires TLS" : ""}`,
      });
    }
    if (this.#socketError !== undefined) return connectionError(endpoint, this.#socketError);
    if (code === Status.DEADLINE_EXCEEDED)
      return connectionError(endpoint, `no answer within ${formatSeconds(timeoutMs)}`);
    if (details.includes("Failed to connect")) {
      const hint = endpoint.mode === "plaintext" ? "TLS" : "a client certificate that it trusts";
      return connectionError(endpoint, `the server closed the connection; it may require ${hint}`);
    }
    return connectionError(endpoint, details.replace(/^.*Last error: (Error: )?|\.? Resolution note:.*$/gsu, ""));
  }
}

function isStatus(error: unknown): error is GrpcStatus {
  return error instanceof Error && "details" in error && typeof error.details === "string";
}
