import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { secretVariable } from "../../../runtime/environment.ts";
import { temporalSettings } from "../../../runtime/temporal/settings.ts";
import { generateTlsIdentity } from "../../../simulator/protocols/certificates.ts";
import { listenSettings } from "../../../worker/roles/listen-settings.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-settings-"));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function file(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

describe("Temporal settings", () => {
  const toml = '[profile.default]\naddress = "usual:1"\n[profile.prod]\naddress = "prod:1"\napi_key = "k"\n';
  for (const place of [".config", "Library/Application Support"]) file(`${place}/temporalio/temporal.toml`, toml);
  const config = { address: "config:1", namespace: "network" };

  test("variables override a named profile, which overrides config.yaml; empty variables are unset", () => {
    const env = { HOME: folder, TEMPORAL_PROFILE: "prod", TEMPORAL_NAMESPACE: "" };
    expect(temporalSettings(folder, config, env)).toMatchObject({
      address: "prod:1",
      namespace: "network",
      security: { apiKey: "k", tls: true },
    });
    expect(temporalSettings(folder, config, { ...env, TEMPORAL_ADDRESS: "env:1" })?.address).toBe("env:1");
  });

  test("the default profile applies only to a data directory that has no server yet", () => {
    const env = { HOME: folder };
    file("used/temporal/temporal.db", "");
    expect(temporalSettings(folder, {}, env)?.address).toBe("usual:1");
    expect(temporalSettings(folder, config, env)?.address).toBe("config:1");
    expect(temporalSettings(join(folder, "used"), {}, env)).toBeUndefined();
    expect(temporalSettings(folder, {}, { ...env, TEMPORAL_CONFIG_FILE: devNull })).toBeUndefined();
  });

  test.each([
    [{ TEMPORAL_TLS: "true" }, "no address"],
    [{ TEMPORAL_API_KEY: "k" }, "no address"],
    [{ TEMPORAL_NAMESPACE: "network" }, "no address"],
    [{ TEMPORAL_TLS: "yes" }, "must be true or false"],
    [{ TEMPORAL_PROFILE: "absent" }, "absent"],
    [{ TEMPORAL_CONFIG_FILE: "absent.toml" }, "does not exist"],
    [{ TEMPORAL_TLS_CLIENT_CERT_DATA: "x" }, "given together"],
    [{ TEMPORAL_TLS_SERVER_CA_CERT_PATH: "absent.pem" }, "absent.pem"],
  ])("%j is refused", (env, reason) => {
    expect(() => temporalSettings(folder, {}, env)).toThrow(reason);
  });
});

describe("API listener settings", () => {
  const { cert, key, client } = generateTlsIdentity("operator");
  const tls = { cert: file("api.pem", cert), key: file("api.key", key) };
  const open = { host: "192.0.2.1", port: 8470 };

  test("another address than loopback needs TLS or an explicit exception", async () => {
    await expect(listenSettings(folder, open, {})).rejects.toThrow("needs TLS");
    expect(await listenSettings(folder, { ...open, tls: { ...tls, cert: "api.pem" } }, {})).toEqual({
      ...open,
      tls: { cert, key },
    });
    expect(await listenSettings(folder, open, { TENURE_API_PLAINTEXT: "true" })).toEqual(open);
  });

  test.each([
    ["does not belong", { TENURE_API_TLS_KEY: file("other.key", client.key) }],
    ["empty.pem", { TENURE_API_TLS_CERT: file("empty.pem", "") }],
    ["must be a port number", { TENURE_API_PORT: "70000" }],
  ])("refused: %s", async (reason, env) => {
    await expect(listenSettings(folder, { ...open, tls }, env)).rejects.toThrow(reason);
  });
});

test("a secret comes from its variable or its file, but not both", () => {
  const env = { TOKEN_FILE: file("token", "\uFEFFsecret\r\n") };
  expect(secretVariable("TOKEN", env)).toBe("secret");
  expect(() => secretVariable("TOKEN", { ...env, TOKEN: "other" })).toThrow("not both");
});
