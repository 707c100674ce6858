import { stat } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { ServerError, serverClient } from "../../../runtime/api/server-client.ts";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { sha256 } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";

const client = (api: TestApi) => serverClient(() => readApiAccess(api.folder));

describe("who may ask", () => {
  test("the access file is private, and its token is asked of every route", async () => {
    const api = await openTestApi();
    expect((await stat(join(api.folder, "api.json"))).mode & 0o777).toBe(0o600);
    for (const path of ["/v1/health", "/internal/v1/documents/t", "/nothing/here"]) {
      for (const authorization of [undefined, "Bearer", `Bearer ${api.token}x`, `Basic ${api.token}`]) {
        const response = await fetch(
          `${api.address}${path}`,
          authorization === undefined ? {} : { headers: { authorization } },
        );
        expect(response.status, `${path} with ${String(authorization)}`).toBe(401);
        expect(await response.json()).toMatchObject({ code: "unauthorized" });
      }
    }
    expect((await api.get("/v1/health")).status).toBe(200);
    expect(api.log.join("")).not.toContain(api.token);
  });

  test("it listens on loopback only and answers unknown routes as data", async () => {
    const api = await openTestApi();
    expect(new URL(api.address).hostname).toBe("127.0.0.1");
    expect(await api.get("/v1/nothing")).toMatchObject({ status: 404, body: { code: "unknown-route" } });
    expect(await api.post("/v1/imports", {})).toMatchObject({
      status: 400,
      body: {
        code: "bad-request",
        diagnostics: [{ places: [{ kind: "field", path: "mode" }] }, { places: [{ kind: "field", path: "empty" }] }],
      },
    });
  });
});

describe("documents and ciphertexts", () => {
  test("texts come back whole, by the digest of their bytes", async () => {
    const owner = client(await openTestApi());
    const contents = ['{"a":1}', "", "\r\n\tä€😀\u0000", "x".repeat(3_000_000)];
    const digests = await owner.putDocuments(contents);
    expect(digests).toEqual(contents.map(sha256));
    for (const [index, digest] of digests.entries()) expect(await owner.getDocument(digest)).toBe(contents[index]);
  });

  test("an absent document, and what is no digest, are client errors", async () => {
    const owner = client(await openTestApi());
    for (const digest of [sha256("never stored"), "..%2f..%2fapi.json", "abc"]) {
      await expect(owner.getDocument(digest)).rejects.toMatchObject({ name: ServerError.name, status: 404 });
    }
  });

  test("ciphertexts are octets, and the first one of a sealed value stays", async () => {
    const owner = client(await openTestApi());
    const name = { keyId: "k1", hmac: "ab".repeat(32), type: "string" };
    const octets = Uint8Array.from({ length: 256 }, (_, index) => index);
    await owner.putCiphertext(name, octets);
    await owner.putCiphertext(name, new Uint8Array([1]));
    expect(await owner.getCiphertext(name)).toEqual(octets);
    await expect(owner.getCiphertext({ ...name, hmac: "cd".repeat(32) })).rejects.toMatchObject({ status: 404 });
  });
});
