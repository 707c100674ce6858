import { X509Certificate } from "node:crypto";
import { createServer } from "node:tls";
import { describe, expect, it } from "vitest";
import type { TlsEndpoint } from "../../../../providers/capability.ts";
import { type TlsOptions, connectTls } from "../../../../providers/transport/tls-connection.ts";
import { type KeyPair, createAuthority } from "../../../../simulator/protocols/certificates.ts";
import { listen } from "../../../support/gnmi/scripted-server.ts";

const { cert: ca, issue } = createAuthority();
const valid = issue({ commonName: "sw1", names: ["127.0.0.1"] });
const named = issue({ commonName: "sw1", names: ["sw1.example"] });
const withoutNames = issue({ commonName: "sw1" });
const expired = issue({ commonName: "sw1", names: ["127.0.0.1"], validDays: -1 });

const pinOf = ({ cert }: KeyPair): string =>
  `sha256:${new X509Certificate(cert).fingerprint256.replaceAll(":", "").toLowerCase()}`;

function serve(pair: KeyPair): Promise<number> {
  const server = createServer(pair, (socket) => socket.on("error", () => undefined));
  return listen((socket) => server.emit("connection", socket));
}

async function open(port: number, settings: Partial<TlsEndpoint>, options: Partial<TlsOptions> = {}): Promise<object> {
  const endpoint = { kind: "tls", host: "127.0.0.1", port, mode: "verify", ...settings } as const;
  return (
    await connectTls(endpoint, { signal: new AbortController().signal, deadline: Infinity, ...options })
  ).destroy();
}

type Row = readonly [string, KeyPair, Partial<TlsEndpoint>];

describe("TLS verification (case 83)", () => {
  it.each<Row>([
    ["its CA", valid, { ca }],
    ["its CA and a server name", named, { ca, serverName: "sw1.example" }],
    ["a pin alone", withoutNames, { pin: pinOf(withoutNames) }],
    ["the explicit insecure mode", expired, { mode: "insecure" }],
  ])("accepts a server by %s", async (_name, pair, settings) => {
    expect(await open(await serve(pair), settings)).toHaveProperty("encrypted", true);
  });

  it.each<Row>([
    ["is not trusted", valid, {}],
    ["is not trusted", valid, { ca: createAuthority().cert }],
    ["expired on", expired, { ca }],
    ["expired on", expired, { ca, pin: pinOf(expired) }],
    ["is for DNS:sw1.example, not for 127.0.0.1", named, { ca }],
    ["has no subjectAltName", withoutNames, { ca, serverName: "sw1" }],
    ["not for sw1", valid, { ca, serverName: "sw1" }],
    ["does not match the pin", valid, { ca, pin: pinOf(named) }],
    ["does not match the pin", valid, { mode: "insecure", pin: pinOf(named) }],
    ["the CA holds no certificate", valid, { ca: "" }],
    ["cannot load the client certificate", valid, { ca, client: { certificate: valid.cert, key: named.key } }],
  ])("refuses for good: %s", async (message, pair, settings) => {
    const opened = open(await serve(pair), settings);
    await expect(opened).rejects.toThrow(message);
    await expect(opened).rejects.toMatchObject({ retryable: false });
  });

  it("recognises a port without TLS", async () => {
    await expect(open(await listen((socket) => socket.write("SSH-2.0-test\r\n")), { ca })).rejects.toThrow(
      "does not speak TLS",
    );
  });

  it("ends a handshake on a time-out, a close or an abort", async () => {
    await expect(open(await listen(() => undefined), { ca }, { timeoutMs: 100 })).rejects.toThrow("within 0.1 s");
    await expect(open(await listen((socket) => socket.end()), { ca })).rejects.toMatchObject({ code: "Unreachable" });
    const abort = new AbortController();
    await expect(open(await listen(() => abort.abort()), { ca }, { signal: abort.signal })).rejects.toMatchObject({
      code: "Cancelled",
    });
  });
});
