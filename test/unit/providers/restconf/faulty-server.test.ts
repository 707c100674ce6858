import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { generateTlsIdentity } from "../../../../simulator/protocols/certificates.ts";
import {
  BOX_MODULE,
  type LabSettings,
  NOTHING,
  REVEALED,
  SEALED,
  USER,
  box,
  changeOf,
} from "../../../support/gnmi/lab.ts";
import { listen } from "../../../support/gnmi/scripted-server.ts";
import { type Answer, CAPABILITIES, answer, connect, errors, scripted } from "../../../support/restconf/lab.ts";

const DATASTORE = "GET /restconf/data";
const CONFIG = box({ hostname: "r1" });
const WRAPPED = JSON.stringify({ "ietf-restconf:data": CONFIG });
const XML = '<box xmlns="urn:tenure:peer"><hostname>r1</hostname></box>';
const PAGE = "<!DOCTYPE html><html><body>Please log in</body></html>";
const IMPATIENT = { profile: { timeouts: { read: 0.2, commit: 0.2 } } };

async function readFrom(script: Record<string, Answer>, settings: LabSettings = {}): Promise<unknown> {
  return (await connect((await scripted(script)).port, settings)).read();
}

async function patchWith(reply: Answer, content = CONFIG, settings: LabSettings = {}): Promise<unknown> {
  const { writer } = await connect((await scripted({ PATCH: reply })).port, settings);
  return writer.commit(changeOf(NOTHING, content));
}

describe("reading", () => {
  it.each([WRAPPED, `\uFEFF\n${WRAPPED}\n`, { data: CONFIG }, CONFIG, XML, `<data>${XML}</data>`])(
    "accepts %j (case 31)",
    async (body) => {
      expect(await readFrom({ [DATASTORE]: answer(200, body) })).toEqual(CONFIG);
    },
  );

  it.each<[string, Answer, RegExp]>([
    ["an unknown wrapper", answer(200, { "ietf-netconf:data": CONFIG }), /found "ietf-netconf:data"/u],
    ["an unknown XML root", answer(200, "<status>ok</status>"), /found "status"/u],
    ["an empty object", answer(200, {}), /no data for any top-level node/u],
    ["an empty body", answer(200), /no data for any top-level node/u],
    ["204", answer(204), /no data for any top-level node/u],
    ["404", answer(404, errors("invalid-value")), /no data for any top-level node/u],
    ["null", answer(200, { "ietf-restconf:data": null }), /expected the content/u],
    ["partial content", answer(206, WRAPPED), /HTTP 206/u],
    ["errors with status 200", answer(200, errors("operation-failed", "syncing")), /operation-failed: syncing/u],
    ["403", answer(403, errors("access-denied")), /access-denied/u],
    ["an HTML page", answer(200, PAGE), /the reply is an HTML page/u],
    ["a gateway's page", answer(502, PAGE), /HTTP 502 Bad Gateway \(an HTML page\)/u],
    ["JSON cut in a value", answer(200, WRAPPED.slice(0, -5)), /truncated/u],
    ["JSON cut at a brace", answer(200, WRAPPED.slice(0, -1)), /truncated/u],
    ["cut XML", answer(200, `<data>${XML}`), /truncated/u],
    ["a cut body", (response) => response.write(WRAPPED, () => response.destroy()), /before the reply was complete/u],
    ["a flood", answer(200, " ".repeat(2 ** 21)), /exceeds 1 MiB/u],
    ["another protocol", ({ socket }) => socket?.end("SSH-2.0-x\r\n"), /not valid HTTP/u],
  ])("never takes %s for an empty configuration (case 31)", async (_, reply, message) => {
    await expect(readFrom({ [DATASTORE]: reply }, { options: { maxReplyMiB: 1 } })).rejects.toThrow(message);
  });

  it.each([
    [404, PAGE],
    [200, "{}"],
    [200, ""],
    [403, ""],
  ])("fails if a top-level node gets %i %j", async (status, body) => {
    const script = { [`${DATASTORE}/tenure-peer:box`]: answer(status, body) };
    await expect(readFrom(script)).rejects.toThrow("GET /restconf/data/tenure-peer:box");
  });

  it.each<[string, Answer]>([
    ["headers", () => undefined],
    ["body", (response) => response.write("{")],
  ])("times out on stalled %s", async (_, reply) => {
    await expect(readFrom({ [DATASTORE]: reply }, IMPATIENT)).rejects.toThrow("no complete reply within 0.2 s");
  });

  it("ends when the session is cancelled", async () => {
    const cancel = new AbortController();
    await expect(readFrom({ [DATASTORE]: () => cancel.abort() }, { signal: cancel.signal })).rejects.toMatchObject({
      code: "Cancelled",
    });
  });
});

describe("connecting", () => {
  it.each([
    [200, /an HTML page/u],
    [404, /no RESTCONF API/u],
  ])("refuses a web server that answers %i", async (status, message) => {
    await expect(readFrom({ GET: answer(status, PAGE) })).rejects.toThrow(message);
  });

  it("times out on a stalled handshake", async () => {
    const port = await listen(() => undefined);
    await expect(connect(port, { profile: { timeouts: { request: 0.2 } } })).rejects.toThrow("within 0.2 s");
  });

  it.each<[string, LabSettings]>([
    ["another CA", { endpoint: { ca: generateTlsIdentity("x").ca } }],
    ["another server name", { endpoint: { serverName: "other.example" } }],
    ["a line break in the token", { credentials: { username: "", proof: { kind: "token", token: "a\r\nX: y" } } }],
    ["a colon in the user name", { credentials: { username: "a:b", proof: { kind: "password", password: "c" } } }],
  ])("sends nothing with %s", async (_, settings) => {
    const { port, calls } = await scripted({});
    await expect(connect(port, settings)).rejects.toMatchObject({ retryable: false });
    expect(calls).toEqual([]);
  });

  it("follows redirects only if configured, and only within the device", async () => {
    const other = await scripted({});
    const moved = (location: string): Record<string, Answer> => ({
      [DATASTORE]: answer(307, "", { location }),
      "GET /moved": answer(200, WRAPPED),
    });
    const follow = { options: { redirects: "same-origin" } };
    await expect(readFrom(moved("/moved"))).rejects.toThrow("a redirect to /moved, not followed");
    expect(await readFrom(moved("/moved"), follow)).toEqual(CONFIG);
    for (const location of ["/restconf/data", `https://127.0.0.1:${String(other.port)}/moved`])
      await expect(readFrom(moved(location), follow)).rejects.toThrow("not followed");
    expect(other.calls).toEqual([]);
  });

  it("asks the device itself for URLs that name another server, and falls back to get-schema", async () => {
    const other = await scripted({});
    const origin = `https://127.0.0.1:${String(other.port)}`;
    const module = [{ name: "tenure-peer", schema: `${origin}/text` }, { name: "ietf-netconf-monitoring" }];
    const { port } = await scripted({
      "GET /.well-known/host-meta": answer(200, { links: [{ rel: "restconf", href: `${origin}/api/` }] }),
      [CAPABILITIES.replace("/restconf/", "/api/")]: answer(404, errors("invalid-value")),
      "GET /api/data/ietf-yang-library:modules-state": answer(200, { "ietf-yang-library:modules-state": { module } }),
      "GET /text": answer(200, BOX_MODULE.text),
      "POST /api/operations/ietf-netconf-monitoring:get-schema": answer(200, { output: { data: "module m {}" } }),
    });
    const { connection } = await connect(port);
    expect(await connection.fetchModule({ name: "tenure-peer" })).toBe(BOX_MODULE.text);
    expect(await connection.fetchModule({ name: "m" })).toBe("module m {}");
    expect(other.calls).toEqual([]);
  });
});

describe("a YANG Patch", () => {
  it.each<[string, Answer, string]>([
    ["409 lock-denied", answer(409, errors("lock-denied")), "LockDenied"],
    ["409 in-use", answer(409, errors("in-use")), "FailedPrecondition"],
    ["409 data-exists", answer(409, errors("data-exists")), "DeviceRejected"],
    ["500 operation-failed", answer(500, errors("operation-failed")), "DeviceRejected"],
    ["500 rollback-failed", answer(500, errors("rollback-failed")), "OutcomeUnknown"],
    ["409 in-use at a later edit", answer(409, { edit: [{ "edit-id": "2", ...errors("in-use") }] }), "OutcomeUnknown"],
    ["412 without a precondition (case 177)", answer(412, errors("operation-failed")), "DeviceRejected"],
    ["504", answer(504, PAGE), "OutcomeUnknown"],
    ["202", answer(202), "OutcomeUnknown"],
    ["200 with a page", answer(200, PAGE), "OutcomeUnknown"],
  ])("is classified when answered with %s", async (_, reply, code) => {
    await expect(patchWith(reply)).rejects.toMatchObject({ code });
  });

  it("has an unknown outcome after a time-out", async () => {
    const expected = { code: "OutcomeUnknown", details: [{ fieldPath: "timeouts.commit" }] };
    await expect(patchWith(() => undefined, CONFIG, IMPATIENT)).rejects.toMatchObject(expected);
  });

  it.each([200, 400])("names the edit that failed, with status %i (case 85)", async (status) => {
    const edit = [
      { "edit-id": "1", ok: [null] },
      { "edit-id": "2", ...errors("invalid-value") },
    ];
    const reply = answer(status, { "ietf-yang-patch:yang-patch-status": { "edit-status": { edit } } });
    await expect(patchWith(reply, box({ hostname: "a", quota: "1" }))).rejects.toMatchObject({
      code: "DeviceRejected",
      reports: [{ tag: "invalid-value", path: "/tenure-peer:box/quota" }],
    });
  });

  it("redacts credentials and secrets that the error echoes", async () => {
    const echo: Answer = (response, call) =>
      answer(
        400,
        errors("invalid-value", `\u001b[2J${call.headers.authorization ?? ""} ${USER.password} ${call.body}`),
      )(response, call);
    const error = inspect(await patchWith(echo, box({ hostname: SEALED })).catch((thrown: unknown) => thrown), {
      depth: 9,
    });
    expect(error).toContain("Basic [redacted] [redacted]");
    for (const text of [USER.password, REVEALED.slice(0, 6), "\u001b"]) expect(error).not.toContain(text);
  });
});
