import { createServer } from "node:tls";
import { inspect } from "node:util";
import { status as Status } from "@grpc/grpc-js";
import { describe, expect, it } from "vitest";
import { createAuthority } from "../../../../simulator/protocols/certificates.ts";
import { FIRST, NOTHING, REVEALED, SEALED, TLS, USER, box, changeOf, connect } from "../../../support/gnmi/lab.ts";
import { type ScriptedCall, at, ietf, listen, scriptedServer } from "../../../support/gnmi/scripted-server.ts";

const WHOLE = { notification: [{ update: [at("/", ietf(FIRST))] }], timestamp: "1234567890123" };
/** A frame header, the header of a notification of 1,015,808 bytes, and empty updates. */
const FLOOD = Buffer.concat([Buffer.from("00000f8004" + "0a80803e", "hex"), Buffer.alloc(0xf8000, "2200", "hex")]);
const CHANGE = changeOf(NOTHING, FIRST);
const options = { maxReplyMiB: 1 };
const withValue =
  (text: string) =>
  ({ reply }: ScriptedCall) =>
    reply({ notification: [{ update: [at("/", { jsonIetfVal: Buffer.from(text) })] }] });
const page =
  (status: number) =>
  ({ stream }: ScriptedCall) => {
    stream.respond({ ":status": status, "content-type": "text/html" });
    stream.end("<html><body>Please sign in</body></html>");
  };

type Row = readonly [string, (call: ScriptedCall) => unknown, string, RegExp];

const BROKEN_REPLIES: readonly Row[] = [
  [
    "cuts a message short",
    ({ reply, frame }) => reply(frame(WHOLE).subarray(0, -3)),
    "ProtocolError",
    /not valid gRPC/u,
  ],
  ["sends no message", ({ reply }) => reply(), "ProtocolError", /not valid gRPC/u],
  ["sends many messages", ({ reply }) => reply(...Array<object>(100).fill(WHOLE)), "ProtocolError", /not valid gRPC/u],
  [
    "sends invalid protobuf",
    ({ reply }) => reply(Buffer.from([0, 0, 0, 0, 2, 10, 99])),
    "ProtocolError",
    /not valid gRPC/u,
  ],
  ["announces a huge message", ({ reply }) => reply(Buffer.from([0, 1, 0, 0, 0])), "LimitExceeded", /exceeds 1 MiB/u],
  ["returns an HTML page", page(200), "ProtocolError", /not valid gRPC/u],
  ["returns an HTML error page", page(404), "ProtocolError", /not valid gRPC/u],
  ["drops the connection", ({ stream }) => stream.session?.destroy(), "Unreachable", /failed/u],
];

describe("a faulty gNMI server", () => {
  it.each<Row>([
    ...BROKEN_REPLIES,
    ["truncates the JSON", withValue('{"tenure-peer:box":{"hostname":"a"'), "ProtocolError", /end of the input/u],
    ["floods one reply with updates", ({ reply }) => reply(FLOOD), "LimitExceeded", /more than 500000 updates/u],
    ["puts HTML in the value", withValue("<html>"), "ProtocolError", /cannot read JSON/u],
    ["answers null", withValue("null"), "ProtocolError", /expected a JSON object/u],
    ["answers with an empty text", withValue(""), "ProtocolError", /no data/u],
    ["sends no notification", ({ reply }) => reply({}), "ProtocolError", /no data/u],
    ["sends empty notifications", ({ reply }) => reply({ notification: [{}] }), "ProtocolError", /no data/u],
    ["finds nothing", ({ fail }) => fail(Status.NOT_FOUND), "ProtocolError", /no data/u],
    ["denies access", ({ fail }) => fail(Status.PERMISSION_DENIED), "DeviceRejected", /PERMISSION_DENIED/u],
    ["limits the rate", ({ fail }) => fail(Status.RESOURCE_EXHAUSTED, "slow down"), "FailedPrecondition", /slow down/u],
    [
      "embeds an error",
      ({ reply }) => reply({ ...WHOLE, error: { code: 14, message: "busy" } }),
      "Unreachable",
      /busy/u,
    ],
  ])("never reads as empty when it %s", async (_name, Get, code, message) => {
    const read = (await connect((await scriptedServer({ Get })).port, { options })).read();
    await expect(read).rejects.toThrow(message);
    await expect(read).rejects.toMatchObject({ code });
  });

  it("reads as empty only from {}, or from an empty notification in the encoding that has no {}", async () => {
    const readFrom = async (Get: Row[1], encoding: string): Promise<unknown> =>
      (await connect((await scriptedServer({ Get })).port, { options: { encoding } })).read();
    expect(await readFrom(withValue("{}"), "json_ietf")).toEqual({});
    expect(await readFrom(({ reply }) => reply({ notification: [{}] }), "proto")).toEqual({});
  });

  it.each(BROKEN_REPLIES)("leaves the outcome of a Set unknown when it %s (case 46)", async (_name, handler) => {
    const { port, calls } = await scriptedServer({ Set: handler });
    await expect((await connect(port, { options })).writer.commit(CHANGE)).rejects.toMatchObject({
      code: "OutcomeUnknown",
    });
    expect(calls.map(({ rpc }) => rpc)).toEqual(["Capabilities", "Set"]);
  });

  it("times out when it stalls", async () => {
    const stall = (): undefined => undefined;
    const { port } = await scriptedServer({ Get: stall, Set: stall, Subscribe: stall });
    const profile = { timeouts: { read: 0.1, commit: 0.1 } };
    for (const read of ["root", "subscribe"]) {
      await expect((await connect(port, { profile, options: { read } })).read()).rejects.toThrow(
        "no complete reply within",
      );
    }
    await expect((await connect(port, { profile })).writer.commit(CHANGE)).rejects.toMatchObject({
      code: "OutcomeUnknown",
      details: [{ fieldPath: "timeouts.commit" }],
    });
    await expect(connect(await listen(stall), { profile: { timeouts: { request: 0.1 } } })).rejects.toThrow(
      "no answer within 0.1 s",
    );
  });

  it.each<readonly [RegExp, readonly object[]]>([
    [/incomplete/u, [{ update: WHOLE.notification[0] }]],
    [/no data/u, [{ syncResponse: true }]],
    [/exceeds 1 MiB/u, Array<object>(20).fill({ update: { update: [at("/box/hostname", ietf("x".repeat(1e5)))] } })],
  ])("fails a Subscribe ONCE with %s", async (message, responses) => {
    const { port } = await scriptedServer({ Subscribe: ({ reply }) => reply(...responses) });
    await expect((await connect(port, { options: { ...options, read: "subscribe" } })).read()).rejects.toThrow(message);
  });

  it("is recognised as a web server", async () => {
    const server = createServer(TLS, (socket) =>
      socket.on("error", () => undefined).write("HTTP/1.1 400 Bad Request\r\n\r\n<html>"),
    );
    await expect(connect(await listen((socket) => server.emit("connection", socket)))).rejects.toThrow(
      "does not speak gRPC",
    );
  });

  it("gets no request, and so no password, with the wrong certificate (case 83)", async () => {
    const { port, calls } = await scriptedServer({});
    await expect(connect(port, { endpoint: { ca: createAuthority().cert } })).rejects.toMatchObject({
      code: "HostKeyUnknown",
      retryable: false,
    });
    expect(calls).toEqual([]);
  });

  it("cannot put a secret or a control character into an error", async () => {
    const echo = `\u001b[2J ${USER.password} ${REVEALED} ${JSON.stringify(REVEALED)}`;
    const { port } = await scriptedServer({ Set: ({ fail }) => fail(Status.INVALID_ARGUMENT, echo) });
    const change = changeOf(NOTHING, box({ hostname: SEALED }));
    const error = inspect(await (await connect(port)).writer.commit(change).catch((reason: unknown) => reason), {
      depth: 9,
    });
    expect(error).toContain('INVALID_ARGUMENT: [2J [redacted] [redacted] "[redacted]"');
    expect(error).not.toMatch(/on loopback|clear /u);
  });

  it.each(["hunter2\r\nusername: root", "hunter2ä"])(
    "is not sent the password %j, which no error quotes",
    async (password) => {
      const { port, calls } = await scriptedServer({});
      const credentials = { username: "admin", proof: { kind: "password", password } } as const;
      const error = inspect(await connect(port, { credentials }).catch((reason: unknown) => reason));
      expect(error).toContain("cannot carry this password");
      expect(error).not.toContain("hunter2");
      expect(calls).toEqual([]);
    },
  );

  it("is sent nothing after an abort or the deadline", async () => {
    const abort = new AbortController();
    const { port, calls } = await scriptedServer({ Set: () => abort.abort() });
    const { writer } = await connect(port, { signal: abort.signal });
    await expect(writer.commit(CHANGE)).rejects.toMatchObject({ code: "OutcomeUnknown" });
    await expect(writer.commit(CHANGE)).rejects.toMatchObject({ code: "Cancelled" });
    await expect(connect(port, { deadline: 0 })).rejects.toMatchObject({ code: "Cancelled" });
    expect(calls).toHaveLength(2);
  });
});
