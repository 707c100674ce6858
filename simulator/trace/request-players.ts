/** Plays the RESTCONF or gNMI sessions of a trace, without TLS. */
import { type IncomingMessage, type ServerResponse, createServer } from "node:http";
import { text } from "node:stream/consumers";
import {
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type handleUnaryCall,
  status as Status,
} from "@grpc/grpc-js";
import { gnmiService } from "../../proto/gnmi.ts";
import { LoopbackListener } from "../protocols/loopback-listener.ts";
import { type Exchange, Playback } from "./playback.ts";

const UNKNOWN = "the trace has no such request";

export function restconfPlayer(exchanges: readonly Exchange[]): LoopbackListener {
  const withoutHeaders = exchanges.map((each) => ({
    ...each,
    request: each.request?.replace(/\n[^]*?\n?\n(?<=\n\n)/u, "\n"),
  }));
  const playback = new Playback(withoutHeaders);
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const exchange = playback.take(`${request.method ?? ""} ${request.url ?? ""}\n${await text(request)}`);
    const [reply = `501\n\n${UNKNOWN}`] = exchange?.replies ?? [];
    const at = reply.indexOf("\n\n");
    const [status, ...headers] = reply.slice(0, at).split("\n");
    response.writeHead(
      Number(status),
      headers.flatMap((header) => header.split(/: (.*)/u, 2)),
    );
    response.end(reply.slice(at + 2));
  };
  const server = createServer((request, response) => void answer(request, response).catch(() => response.destroy()));
  return new LoopbackListener(0, (socket) => server.emit("connection", socket));
}

type Answer = { readonly failure: { readonly code: Status; readonly details: string } } | { readonly message: object };

export function gnmiPlayer(exchanges: readonly Exchange[]): LoopbackListener {
  const playback = new Playback(
    exchanges.map((each) => ({ ...each, request: each.request && asDecoded(each.request) })),
  );
  const answers = (method: string, request: unknown): readonly Answer[] =>
    playback.take(requestText(method, request))?.replies.map(answerOf) ?? [
      { failure: { code: Status.UNIMPLEMENTED, details: UNKNOWN } },
    ];
  const unary =
    (method: string): handleUnaryCall<unknown, object> =>
    ({ request }, done) => {
      const [answer = { message: {} }] = answers(method, request);
      if ("failure" in answer) done(answer.failure);
      else done(null, answer.message);
    };
  const subscribe = (call: ServerDuplexStream<unknown, object>, request: unknown): void => {
    for (const answer of answers("Subscribe", request)) {
      if ("failure" in answer) call.emit("error", answer.failure);
      else call.write(answer.message);
    }
  };
  const server = new Server({ "grpc.max_receive_message_length": 64 * 2 ** 20, "grpc.enable_channelz": 0 });
  server.addService(gnmiService(), {
    Capabilities: unary("Capabilities"),
    Get: unary("Get"),
    Set: unary("Set"),
    Subscribe: (call: ServerDuplexStream<unknown, object>) => call.once("data", (request) => subscribe(call, request)),
  });
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  return new LoopbackListener(0, (socket) => injector.injectConnection(socket));
}

function messageIn(event: string): object {
  return JSON.parse(event.slice(event.indexOf("{")), (name, value: unknown) =>
    /^json(?:Ietf)?Val$/u.test(name) && typeof value === "string" ? Buffer.from(value) : value,
  ) as object;
}

function answerOf(reply: string): Answer {
  const message = messageIn(reply);
  return reply.startsWith("status ") ? { failure: message as { code: Status; details: string } } : { message };
}

/** A request as the server sees it: encoding it drops empty fields, and orders the others. */
function asDecoded(recorded: string): string {
  const method = recorded.slice(0, recorded.indexOf(" "));
  const definition = Object.entries(gnmiService()).find(([name]) => name === method)?.[1] as Codec | undefined;
  return requestText(method, definition?.requestDeserialize(definition.requestSerialize(messageIn(recorded))));
}

interface Codec {
  readonly requestSerialize: (request: object) => Buffer;
  readonly requestDeserialize: (bytes: Buffer) => object;
}

function requestText(method: string, request: unknown): string {
  const json = JSON.stringify(request, function (this: Record<string, unknown>, name, value: unknown) {
    const original = this[name];
    return Buffer.isBuffer(original) ? original.toString() : value;
  });
  return `${method} ${json}`;
}
