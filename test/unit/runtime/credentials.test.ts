import { join } from "node:path";
import { expect, it } from "vitest";
import { toApplicationFailure } from "../../../activities/to-application-failure.ts";
import { resolveCredentials, resolveTlsCredentials } from "../../../runtime/secrets/credentials.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const ENVIRONMENT = { R_USERNAME: "noc", R_PASSWORD: "pw", R_KEY: "pem" };

it("uses the key for an SSH login, and for the client certificate beside the password over TLS", async () => {
  expect((await resolveCredentials("env:R", ENVIRONMENT)).proof).toEqual({ kind: "private-key", privateKey: "pem" });
  expect(await resolveTlsCredentials("env:R", "cert", ENVIRONMENT)).toEqual({
    username: "noc",
    proof: { kind: "password", password: "pw" },
    client: { certificate: "cert", key: "pem" },
  });
});

it("needs no user name for a token, a client certificate or the agent", async () => {
  expect((await resolveTlsCredentials("env:R", undefined, { R_TOKEN: "t" })).proof).toEqual({
    kind: "token",
    token: "t",
  });
  expect((await resolveTlsCredentials("env:R", "cert", { R_KEY: "pem" })).proof).toEqual({ kind: "certificate" });
  expect(await resolveCredentials("agent:", { SSH_AUTH_SOCK: "s" })).toEqual({
    username: "",
    proof: { kind: "agent", socket: "s" },
  });
});

it("names the missing key of a client certificate", async () => {
  await expect(resolveTlsCredentials("env:R", "cert", { R_TOKEN: "t" })).rejects.toThrow(
    "no key for the client certificate",
  );
});

it("retries a failed look-up, but not incomplete credentials", async () => {
  const failure = (reference: string) => resolveCredentials(reference, {}).catch(toApplicationFailure);
  expect(await failure("command:/bin/false")).toMatchObject({ nonRetryable: false });
  expect(await failure(`file:${join(testFolder(), "rotating.json")}`)).toMatchObject({ nonRetryable: false });
  expect(await failure("env:R")).toMatchObject({ nonRetryable: true, type: "AuthenticationFailed" });
});
