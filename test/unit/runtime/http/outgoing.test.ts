import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { OidcClient } from "../../../../api/identity/oidc-client.ts";
import type { OidcSettings } from "../../../../runtime/api/auth-settings.ts";
import { requestJson } from "../../../../runtime/http/outgoing.ts";
import { proxyFor } from "../../../../runtime/http/proxy.ts";
import { retryAfterMs } from "../../../../runtime/http/retry-after.ts";
import { sendWebhook } from "../../../../server/integrations/webhooks/send-webhook.ts";
import { type HttpStub, startStub } from "../../../support/http-stub.ts";

afterEach(() => vi.unstubAllEnvs());

async function serve(answer: Parameters<typeof startStub>[0]): Promise<HttpStub> {
  const stub = await startStub(answer);
  onTestFinished(stub.close);
  return stub;
}

test.each([
  ["https://git.example.net", "", true],
  ["https://git.example.net", "other.example, EXAMPLE.net", false],
  ["https://git.example.net", ".example.net", false],
  ["https://git.example.net", "*.example.net:443", false],
  ["https://git.example.net", "example.net:8443 ample.net", true],
  ["https://git.example.net", "*", false],
  ["https://192.0.2.7", "192.0.2.0/24", false],
  ["https://192.0.2.7", "2.7,192.0.2.8,192.0.2.0/99", true],
  ["https://[2001:db8::1]:8443", "[2001:db8::1]:8443", false],
  ["https://[2001:db8::1]", "2001:db8::/32", false],
  ["https://localhost:3000", "", false],
  ["https://127.8.0.1", "", false],
  ["https://[::1]", "", false],
  ["http://git.example.net", "", false],
])("with HTTPS_PROXY, %s and NO_PROXY=%s: proxied is %s", (url, exceptions, isProxied) => {
  for (const env of [
    { HTTPS_PROXY: "proxy.example:3128", NO_PROXY: exceptions },
    { https_proxy: "http://proxy.example:3128", HTTPS_PROXY: "ignored.example", no_proxy: exceptions },
  ])
    expect(proxyFor(new URL(url), env)?.href).toBe(isProxied ? "http://proxy.example:3128/" : undefined);
});

test("an unusable proxy is an error that does not quote it", () => {
  expect(() => proxyFor(new URL("https://a.example"), { HTTPS_PROXY: "socks5://me:secret@b.example" })).toThrow(
    /^HTTPS_PROXY must be(?!.*secret)/u,
  );
});

test("APIs, webhooks and OIDC use the proxy; loopback does not", async () => {
  // The proxy answers by itself and forwards nothing.
  const seen: string[] = [];
  const note = ({ method = "", url = "", headers }: IncomingMessage): void => {
    seen.push(`${method} ${url} ${atob(headers["proxy-authorization"]?.slice(6) ?? "")}`);
  };
  const proxy = await serve((request) => {
    note(request);
    return { body: "1" };
  });
  proxy.server.on("connect", (request, socket: Duplex) => {
    note(request);
    socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
  });
  for (const name of ["http_proxy", "https_proxy"]) vi.stubEnv(name, proxy.url.replace("//", "//me:p%40ss@"));
  vi.stubEnv("no_proxy", "other.invalid");
  vi.stubEnv("HOOK_SECRET", "A".repeat(32));

  expect((await requestJson({ service: "API", url: "http://api.invalid/a" })).json).toBe(1);
  await expect(requestJson({ service: "API", url: "https://api.invalid/a" })).rejects.toThrow(
    /403.*through the proxy 127\.0\.0\.1:\d+\)/u,
  );
  const webhook = { name: "chat", url: "http://chat.invalid/b", secret: "env:HOOK_SECRET", events: [] };
  const event = { type: "test", timestamp: "", text: "", data: {} } as const;
  expect(await sendWebhook(webhook, { id: "1", event }, new AbortController().signal)).toBeUndefined();
  const oidc = new OidcClient({ issuer: "https://sso.invalid", clientId: "tenure" } as OidcSettings);
  await expect(oidc.begin("http://127.0.0.1/")).rejects.toThrow("cannot use the identity provider");
  expect((await requestJson({ service: "API", url: (await serve(() => ({ body: "2" }))).url })).json).toBe(2);
  expect(seen).toEqual([
    "GET http://api.invalid/a me:p@ss",
    "CONNECT api.invalid:443 me:p@ss",
    "POST http://chat.invalid/b me:p@ss",
    "CONNECT sso.invalid:443 me:p@ss",
  ]);
});

test.each([
  ["unauthorized", "HTTP 401: bad (redacted) [2J", { status: 401, body: { detail: "bad s3cret\n\u001B[2J" } }],
  ["rate-limited", "try again in 120 s", { status: 429, headers: { "retry-after": "120" } }],
  ["rate-limited", "try again in 0 s", { status: 429, headers: { "retry-after": "0" } }],
  ["unreachable", "HTTP 503: an HTML page", { status: 503, body: "<h1>Maintenance</h1>" }],
  ["not-found", "HTTP 404", { status: 404 }],
  ["bad-reply", "HTTP 404: an HTML page", { status: 404, body: "<h1>Not found</h1>" }],
  ["bad-reply", "an HTML page instead of JSON", { body: "<html>" }],
  ["bad-reply", "invalid JSON", { body: '{"a":' }],
  ["bad-reply", "more than 100 bytes", { body: "1".repeat(101) }],
  ["bad-reply", "redirects to http://127.0.0.1:", { status: 302, headers: { location: "/again" } }],
])("%s: %s", async (kind, text, reply) => {
  const { url } = await serve(() => reply);
  const failed = requestJson({ service: "API", url, authorization: "Token s3cret", maxBytes: 100 });
  await expect(failed).rejects.toMatchObject({ kind });
  await expect(failed).rejects.toThrow(text);
});

test("a short Retry-After and a redirect within the origin are followed; the token goes to no other origin", async () => {
  const other = vi.fn(() => ({}));
  const replies = [
    { status: 429, headers: { "retry-after": "0" } },
    { status: 301, headers: { location: "/moved" } },
    { body: "3" },
    { status: 307, headers: { location: (await serve(other)).url } },
  ];
  const request = { service: "API", url: (await serve(() => replies.shift())).url, authorization: "Token s3cret" };
  expect((await requestJson(request)).json).toBe(3);
  await expect(requestJson(request)).rejects.toMatchObject({ kind: "bad-reply" });
  expect(other).not.toHaveBeenCalled();
});

test("a request body is ASCII", async () => {
  const { url } = await serve((_request, sent) => ({ body: { sent } }));
  const { json } = await requestJson({ service: "API", url, method: "POST", body: "é😀" });
  expect(json).toEqual({ sent: String.raw`"\u00e9\ud83d\ude00"` });
});

test("a lost connection is unreachable, and a malformed token is not quoted", async () => {
  const { url } = await serve(({ socket }) => void socket.destroy());
  await expect(requestJson({ service: "API", url })).rejects.toMatchObject({ kind: "unreachable" });
  await expect(requestJson({ service: "API", url, authorization: "s3cret\nx" })).rejects.toThrow(
    /^(?!.*s3cret).*token/u,
  );
});

test.each([
  ["90", 90_000],
  ["Tue, 01 Jan 2030 00:02:00 GMT", 120_000],
  ["Tue Jan  1 00:02:00 2030", 120_000],
  ["Mon, 01 Jan 2029 00:00:00 GMT", 0],
  ["-5", undefined],
  ["1.5", undefined],
])("Retry-After: %s", (value, wait) => {
  expect(retryAfterMs(new Headers({ "retry-after": value }), Date.UTC(2030, 0, 1))).toBe(wait);
});
