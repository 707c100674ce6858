/** The simulator's gNMI server: gRPC, logins and faults around a GnmiTarget. */
import type { EventEmitter } from "node:events";
import {
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
  status as Status,
  type handleUnaryCall,
} from "@grpc/grpc-js";
import type { z } from "zod";
import {
  type GetRequest,
  type SetRequest,
  type SetResponse,
  type SubscribeRequest,
  type SubscribeResponse,
  gnmiService,
} from "../../../proto/gnmi.ts";
import type { Fault } from "../../faults/faults.ts";
import type { Handled } from "../../faults/request-gate.ts";
import type { ReceivedRequest } from "../../rpc-log.ts";
import type { TlsIdentity } from "../certificates.ts";
import type { FrontEnd, FrontEndContext } from "../front-end.ts";
import type { Credentials } from "../logins.ts";
import { LoopbackListener } from "../loopback-listener.ts";
import { GnmiTarget, changesBetween, notificationOf, setResponse } from "./gnmi-target.ts";
import { type GnmiServerOptions, gnmiOptionsSchema } from "./options.ts";
import { type Failure, catchRefusal, failureOf } from "./status.ts";

type Call<Request = unknown> = ServerUnaryCall<Request, unknown>;
type SubscribeCall = ServerDuplexStream<SubscribeRequest, SubscribeResponse>;

/** Undefined: the client gets no answer. */
type Answer<Value> = { readonly failure?: Failure; readonly value?: Value | undefined } | undefined;

const UPDATES_PER_NOTIFICATION = 500;

export function gnmiServer(context: FrontEndContext, options: z.input<typeof gnmiOptionsSchema>): FrontEnd {
  return new GnmiServer(context, gnmiOptionsSchema.parse(options)).listener;
}

class GnmiServer {
  readonly listener: LoopbackListener;
  readonly #context: FrontEndContext;
  readonly #target: GnmiTarget;
  readonly #invalidConfig: Status;

  constructor(context: FrontEndContext, options: GnmiServerOptions) {
    this.#invalidConfig = Status[options.invalidConfig];
    this.#context = context;
    this.#target = new GnmiTarget(context.device, options);
    const server = new Server({ "grpc.max_receive_message_length": 64 * 2 ** 20, "grpc.enable_channelz": 0 });
    server.addService(gnmiService(), {
      Capabilities: unary((call) =>
        this.#serve(call, { operation: "Capabilities", role: "discover" }, () => ({
          errors: [],
          value: this.#target.capabilities(),
        })),
      ),
      Get: unary((call: Call<GetRequest>) =>
        this.#serve(call, { operation: "Get", role: "read", datastore: "running" }, (faults) => ({
          errors: [],
          value: this.#target.get(call.request, faults),
        })),
      ),
      Set: unary((call: Call<SetRequest>) => this.#set(call)),
      Subscribe: (call: SubscribeCall) =>
        call.once("data", (request: SubscribeRequest) => void this.#subscribe(call, request)),
    });
    const injector = server.createConnectionInjector(serverCredentials(context.tls, options));
    this.listener = new LoopbackListener(options.port, (socket) => injector.injectConnection(socket));
    context.device.subscribe(({ kind }) => {
      if (kind === "reboot") this.listener.resetAll();
    });
  }

  async #set(call: Call<SetRequest>): Promise<Answer<SetResponse>> {
    const { id, confirm, cancel } = this.#target.commitOf(call.request) ?? {};
    const role = confirm ? "confirm" : cancel ? "cancel" : "write";
    const logged = role === "write" ? { persist: id, datastore: "running" } : { persistId: id };
    const answer = await this.#serve(call, { operation: "Set", role, ...logged }, (faults) => ({
      errors: this.#target.set(call.request, faults),
    }));
    return answer && { ...answer, value: setResponse(call.request) };
  }

  async #subscribe(call: SubscribeCall, { subscribe: list = {} }: SubscribeRequest): Promise<void> {
    const { device } = this.#context;
    const answer = await this.#serve(
      call,
      { operation: "Subscribe", role: "read", datastore: "running" },
      (faults) => ({
        errors: [],
        value: this.#target.subscribed(device.read("running", faults), list),
      }),
    );
    if (answer?.failure !== undefined) call.emit("error", answer.failure);
    if (answer?.value === undefined) return;
    let known = answer.value;
    for (let at = 0; at < known.length && list.updatesOnly !== true; at += UPDATES_PER_NOTIFICATION) {
      call.write({ update: notificationOf(list.prefix, { update: known.slice(at, at + UPDATES_PER_NOTIFICATION) }) });
    }
    call.write({ syncResponse: true });
    if (list.mode === "ONCE") {
      call.end();
      return;
    }
    const unsubscribe = device.subscribe(({ running }) => {
      const current = this.#target.subscribed(running, list);
      const changes = changesBetween(known, current);
      known = current;
      if (changes !== undefined) call.write({ update: notificationOf(list.prefix, changes) });
    });
    call.once("cancelled", unsubscribe);
  }

  /** gNMI has no sessions: every RPC is a login. */
  async #serve<Value>(
    call: Pick<Call, "getPeer" | "metadata" | "getAuthContext"> & EventEmitter,
    request: Omit<ReceivedRequest, "protocol">,
    handle: (faults: readonly Fault[]) => Handled<Value>,
  ): Promise<Answer<Value>> {
    const { logins, requests } = this.#context;
    const clientPort = Number(call.getPeer().split(":").at(-1));
    const login = logins.attempt(credentialsOf(call));
    if (login.kind === "rejected")
      return { failure: { code: Status.UNAUTHENTICATED, details: "authentication failed" } };
    const gone = new AbortController();
    call.once("cancelled", () => gone.abort());
    const served =
      login.kind === "dropped"
        ? ({ kind: "drop" } as const)
        : await requests.serve({ ...request, protocol: "gnmi", signal: gone.signal }, (faults) =>
            catchRefusal(() => handle(faults)),
          );
    if (served.kind === "drop" && !gone.signal.aborted) this.listener.reset(clientPort);
    if (served.kind !== "reply") return undefined;
    const [error] = served.errors;
    const invalid = request.operation === "Set" ? this.#invalidConfig : Status.INVALID_ARGUMENT;
    return error === undefined ? { value: served.value } : { failure: failureOf(error, invalid) };
  }
}

function unary<Request>(serve: (call: Call<Request>) => Promise<Answer<unknown>>): handleUnaryCall<Request, unknown> {
  return (call, reply) => {
    void serve(call).then((answer) => {
      if (answer !== undefined) reply(answer.failure ?? null, answer.value);
    });
  };
}

function serverCredentials({ ca, cert, key }: TlsIdentity, { security }: GnmiServerOptions): ServerCredentials {
  if (security === "plaintext") return ServerCredentials.createInsecure();
  const pair = { cert_chain: Buffer.from(cert), private_key: Buffer.from(key) };
  return ServerCredentials.createSsl(Buffer.from(ca), [pair], security === "mutual-tls");
}

function credentialsOf(call: Pick<Call, "metadata" | "getAuthContext">): Credentials {
  const text = (key: string): string | undefined => call.metadata.get(key)[0]?.toString();
  const token = /^Bearer (.*)$/u.exec(text("authorization") ?? "")?.[1];
  if (token !== undefined) return { kind: "token", token };
  const password = text("password");
  const certified = call.getAuthContext().sslPeerCertificate?.subject.CN;
  if (password === undefined && typeof certified === "string") return { kind: "verified", user: certified };
  return { kind: "password", user: text("username") ?? "", password: password ?? "" };
}
