import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { composeFile, createEnv, readService } from "../support/deployment/compose-file.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";

interface Service {
  readonly image?: string;
  readonly user: string;
  readonly restart: string;
  readonly environment: object;
  readonly ports?: readonly { readonly host_ip: string }[];
  readonly healthcheck?: object;
}

const compose = peerPath("compose", "env", "bin", "docker-compose");

describePeer("docker-compose config", existsSync(compose) ? undefined : "run scripts/install-peers compose", () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-compose-"));
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });
  const args = ["--file", composeFile, "--project-directory", folder, "--profile", "lab", "config", "--format", "json"];
  const config = (): string => execFileSync(compose, args, { env: { HOME: folder }, encoding: "utf8", stdio: "pipe" });

  test("needs generated secrets, and then gives pinned, non-root, checked services on loopback", () => {
    expect(config).toThrow("run deploy/create-env.sh");
    const secrets = createEnv(folder);
    expect(statSync(join(folder, ".env")).mode & 0o077).toBe(0);
    expect(() => createEnv(folder)).toThrow(".env exists");

    const { services } = JSON.parse(config()) as { services: Record<string, Service> };
    expect(services).toHaveProperty("lab-worker");
    for (const [name, { image, user, restart, environment, ports = [], healthcheck }] of Object.entries(services)) {
      if (image !== undefined) expect(image, name).toMatch(/:\d+\.\d+/u);
      expect(user, name).not.toMatch(/^(0|root)\b/u);
      if (restart === "unless-stopped") expect(healthcheck, name).toHaveProperty("test");
      for (const port of ports) expect(port.host_ip, name).toBe("127.0.0.1");
      expect(readService(name, secrets).environment, name).toEqual(environment);
    }
  });

  test("with the standby file gives two equal servers with their own data, and workers that know both", () => {
    const other = mkdtempSync(join(folder, "standby-"));
    createEnv(other);
    const files = [composeFile, composeFile.replace(/yml$/u, "standby.yml")].flatMap((file) => ["--file", file]);
    const more = ["--env-file", join(other, ".env"), "--profile", "lab", "config", "--format", "json"];
    const text = execFileSync(compose, [...files, ...more], { env: { HOME: other }, encoding: "utf8", stdio: "pipe" });
    const { server, standby, ...rest } = (JSON.parse(text) as { services: Record<string, Service> }).services;
    expect(server?.environment).toHaveProperty("TENURE_POSTGRES_URL");
    expect(standby).toMatchObject({
      ...server,
      hostname: "standby",
      ports: [{ host_ip: "127.0.0.1", published: "8471" }],
      volumes: [{ source: "standby-data" }, { source: "backups" }],
    });
    for (const worker of ["workflow-worker", "device-worker", "lab-worker"])
      expect(rest[worker]?.environment).toHaveProperty("TENURE_URL", "http://server:8470,http://standby:8470");
  });
});
