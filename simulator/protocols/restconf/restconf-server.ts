/** The simulator's RESTCONF server: HTTP, logins and faults around a RestconfTarget. */
import { type IncomingMessage, type ServerResponse, createServer as createHttpServer } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { buffer } from "node:stream/consumers";
import { TLSSocket } from "node:tls";
import type { z } from "zod";
import { dataMediaType } from "../../../codec/restconf-names.ts";
import { protocolError } from "../../rpc-error.ts";
import type { FrontEnd, FrontEndContext } from "../front-end.ts";
import type { Credentials } from "../logins.ts";
import { LoopbackListener } from "../loopback-listener.ts";
import type { Reply, Request } from "./messages.ts";
import { type RestconfServerOptions, restconfOptionsSchema } from "./options.ts";
import { RestconfTarget } from "./restconf-target.ts";

const KEEP_ALIVE_MS = 120_000;

export function restconfServer(context: FrontEndContext, options: z.input<typeof restconfOptionsSchema>): FrontEnd {
  return new RestconfServer(context, restconfOptionsSchema.parse(options)).listener;
}

class RestconfServer {
  readonly listener: LoopbackListener;
  readonly #context: FrontEndContext;
  readonly #options: RestconfServerOptions;
  readonly #target: RestconfTarget;

  constructor(context: FrontEndContext, options: RestconfServerOptions) {
    this.#context = context;
    this.#options = options;
    this.#target = new RestconfTarget(context.device, options);
    const { ca, cert, key } = context.tls;
    const requestCert = options.security === "mutual-tls";
    const serve = (message: IncomingMessage, response: ServerResponse): void => {
      this.#serve(message, response).catch(() => response.destroy());
    };
    const server =
      options.security === "plaintext"
        ? createHttpServer(serve)
        : createHttpsServer({ ca, cert, key, requestCert }, serve);
    server.keepAliveTimeout = KEEP_ALIVE_MS;
    this.listener = new LoopbackListener(options.port, (socket) => server.emit("connection", socket));
    context.device.subscribe(({ kind }) => {
      if (kind === "reboot") this.listener.resetAll();
    });
  }

  async #serve(message: IncomingMessage, response: ServerResponse): Promise<void> {
    const gone = new AbortController();
    response.once("close", () => gone.abort());
    const { remotePort = 0 } = message.socket;
    const reply = await this.#answer(await requestOf(message, this.#options), credentialsOf(message), gone.signal);
    if (reply === "drop") this.listener.reset(remotePort);
    if (typeof reply === "string") return;
    response.statusCode = reply.status;
    response.setHeaders(new Map(Object.entries({ "cache-control": "no-cache", ...reply.headers }))).end(reply.body);
  }

  /** RESTCONF has no sessions: every request is a login. */
  async #answer(request: Request, credentials: Credentials, signal: AbortSignal): Promise<Reply | "drop" | "no-reply"> {
    const login = this.#context.logins.attempt(credentials);
    if (login.kind === "dropped") return "drop";
    if (login.kind === "rejected") {
      const reply = this.#target.refuse(request, [protocolError("access-denied", "authentication failed")], 401);
      return { ...reply, headers: { ...reply.headers, "www-authenticate": 'Basic realm="restconf"' } };
    }
    const role = this.#target.roleOf(request);
    const datastore = role === "read" || role === "write" ? "running" : undefined;
    const logged = { protocol: "restconf", operation: request.method, role, datastore, signal } as const;
    const served = await this.#context.requests.serve(logged, (faults) => {
      const value = this.#target.handle(request, faults);
      return { errors: value.errors ?? [], value };
    });
    if (served.kind !== "reply") return served.kind;
    return served.value ?? (served.errors.length > 0 ? this.#target.refuse(request, served.errors) : { status: 204 });
  }
}

async function requestOf(message: IncomingMessage, { encodings, security }: RestconfServerOptions): Promise<Request> {
  const { method = "", url = "", headers } = message;
  const path = url.replace(/\?.*/u, "");
  return {
    method,
    path,
    headers,
    query: new URLSearchParams(url.slice(path.length)),
    body: await buffer(message),
    origin: `${security === "plaintext" ? "http" : "https"}://${headers.host ?? ""}`,
    encoding: encodings.find((each) => headers.accept?.includes(dataMediaType(each))) ?? encodings[0] ?? "json",
  };
}

function credentialsOf({ headers: { authorization = "" }, socket }: IncomingMessage): Credentials {
  const [scheme = "", value = ""] = authorization.split(" ");
  if (scheme.toLowerCase() === "bearer") return { kind: "token", token: value };
  const certified =
    socket instanceof TLSSocket && socket.authorized ? socket.getPeerCertificate().subject.CN : undefined;
  if (authorization === "" && typeof certified === "string") return { kind: "verified", user: certified };
  const [user = "", ...password] = Buffer.from(value, "base64").toString().split(":");
  return { kind: "password", user, password: password.join(":") };
}
