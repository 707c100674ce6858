/** A gNMI server on bare HTTP/2, so that a test can answer with anything, and helpers to write gNMI messages. */
import { type IncomingHttpHeaders, type ServerHttp2Stream, createSecureServer } from "node:http2";
import type { Socket } from "node:net";
import { onTestFinished } from "vitest";
import { parseGnmiPath } from "../../../codec/path/gnmi-path-text.ts";
import { type GnmiService, type Path, type TypedValue, type Update, gnmiService } from "../../../proto/gnmi.ts";
import { toWirePath } from "../../../providers/gnmi/client/wire-path.ts";
import { LoopbackListener } from "../../../simulator/protocols/loopback-listener.ts";
import { valueOf } from "../results.ts";
import { TLS } from "./lab.ts";

export const path = (text: string): Path => toWirePath(valueOf(parseGnmiPath(text)));
export const ietf = (value: unknown): TypedValue => ({ jsonIetfVal: Buffer.from(JSON.stringify(value)) });
export const json = (value: unknown): TypedValue => ({ jsonVal: Buffer.from(JSON.stringify(value)) });
export const at = (text: string, val: TypedValue): Update => ({ path: path(text), val });

export interface ScriptedCall {
  readonly rpc: keyof GnmiService;
  readonly request: object;
  readonly headers: IncomingHttpHeaders;
  readonly stream: ServerHttp2Stream;
  /** A response with its gRPC frame header. */
  readonly frame: (response: object) => Buffer;
  /** Sends the responses, or raw bytes, and status OK. */
  readonly reply: (...responses: readonly object[]) => void;
  readonly fail: (code: number, message?: string) => void;
}

export type Script = Partial<Record<keyof GnmiService, (call: ScriptedCall) => unknown>>;

/** Returns the port of a loopback listener that stops with the test. */
export async function listen(accept: (socket: Socket) => unknown): Promise<number> {
  const listener = new LoopbackListener(0, accept);
  await listener.listen();
  onTestFinished(() => listener.close());
  return listener.port;
}

/** An RPC that the script lacks succeeds. */
export async function scriptedServer(
  script: Script,
): Promise<{ readonly port: number; readonly calls: ScriptedCall[] }> {
  const calls: ScriptedCall[] = [];
  const server = createSecureServer({ cert: TLS.cert, key: TLS.key }).on("stream", (stream, headers) => {
    stream.on("error", () => undefined);
    stream.once("data", (bytes: Buffer) => {
      const call = callOf(stream, headers, bytes);
      calls.push(call);
      const handler = script[call.rpc];
      if (handler === undefined) call.reply({ supportedEncodings: ["JSON_IETF"] });
      else handler(call);
    });
  });
  return { port: await listen((socket) => server.emit("connection", socket)), calls };
}

const GRPC = { ":status": 200, "content-type": "application/grpc" };

function callOf(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, bytes: Buffer): ScriptedCall {
  const rpc = headers[":path"]!.split("/").at(-1) as keyof GnmiService;
  const method = gnmiService()[rpc];
  const frame = (response: object): Buffer => {
    const framed = Buffer.concat([Buffer.alloc(5), method.responseSerialize(response)]);
    framed.writeUInt32BE(framed.length - 5, 1);
    return framed;
  };
  return {
    rpc,
    headers,
    stream,
    frame,
    request: method.requestDeserialize(bytes.subarray(5)),
    reply: (...responses) => {
      stream.respond(GRPC, { waitForTrailers: true });
      stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": 0 }));
      stream.end(Buffer.concat(responses.map((each) => (Buffer.isBuffer(each) ? each : frame(each)))));
    },
    fail: (code, message = "no") =>
      stream.respond({ ...GRPC, "grpc-status": code, "grpc-message": encodeURI(message) }, { endStream: true }),
  };
}
