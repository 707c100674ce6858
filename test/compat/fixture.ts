/**
 * The files and devices of a release fixture. Its secrets key and host key are derived from public labels at run time.
 * It keeps the payload key, without which a server terminates the open workflows.
 */
import { execFileSync } from "node:child_process";
import { createECDH, createHash, createPrivateKey } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type Simulator, startSimulator } from "../../simulator/simulator.ts";
import type { Netbox } from "../support/netbox/one-device.ts";
import { USER } from "../support/pipeline-world.ts";

export const RELEASES = join(import.meta.dirname, "releases");

/** The ports in the stored device addresses. Nothing listens on them: see `redirectTo`. */
export const PORTS = { r1: 28301, r2: 28302, r3: 28303 };
const NETBOX_PORT = 28310;

export const SOURCE = { name: "netbox", url: `http://127.0.0.1:${NETBOX_PORT}`, token: "env:TENURE_TEST_NETBOX" };

export function temporaryFolder(): string {
  return mkdtempSync(join(tmpdir(), "tenure-compat-"));
}

export function archiveOf(release: string): string {
  return join(RELEASES, release, "files.tar.gz");
}

/** Moves SQLite's write-ahead log into the database. The log has checksums, so it cannot be edited. */
const FOLD_LOG = "import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute('PRAGMA wal_checkpoint(TRUNCATE)')";

export function packFixture(folder: string, archive: string): void {
  // Temporal stores the path of its database. A placeholder of equal length keeps the file valid.
  const database = join(folder, "data", "temporal", "temporal.db");
  execFileSync("python3", ["-c", FOLD_LOG, database]);
  const placeholder = "/fixture".padEnd(folder.length, "-");
  writeFileSync(database, readFileSync(database, "latin1").replaceAll(folder, placeholder), "latin1");
  const omitted = ["secret-keys", "signing-key", "api.json", "owner.json"].map((name) => `--exclude=${name}`);
  mkdirSync(dirname(archive), { recursive: true });
  execFileSync("tar", ["-czf", archive, "--numeric-owner", ...omitted, "-C", folder, "."]);
}

export function unpackFixture(archive: string): string {
  const folder = temporaryFolder();
  execFileSync("tar", ["-xzf", archive, "-C", folder]);
  writeSecretKey(join(folder, "data"));
  return folder;
}

export function writeSecretKey(home: string): void {
  mkdirSync(join(home, "secret-keys"), { recursive: true, mode: 0o700 });
  writeFileSync(join(home, "secret-keys", "0001.key"), derived("fixture secret key"), { mode: 0o600 });
}

/** Starts each device with the configuration in `NAME.xml`. */
export function startDevices(folder: string): Promise<Simulator[]> {
  const read = (...path: string[]): string => readFileSync(join(folder, ...path), "utf8");
  const modules = readdirSync(join(folder, "yang")).map((name) => ({ name, text: read("yang", name) }));
  return Promise.all(
    Object.keys(PORTS).map((name) =>
      startSimulator({ name, modules, users: [USER], hostKey: hostKey(), initialConfigXml: read(`${name}.xml`) }),
    ),
  );
}

/** The environment in which a server reaches these devices and NetBox at their stored addresses. */
export function redirectTo(devices: readonly Simulator[], netbox: Netbox): NodeJS.ProcessEnv {
  const ports = devices.map(({ name, port }) => [PORTS[name as keyof typeof PORTS], port]);
  return {
    ...redirectPorts({ ...Object.fromEntries(ports), [NETBOX_PORT]: new URL(netbox.url).port }),
    TENURE_TEST_NETBOX: netbox.readToken,
  };
}

export function redirectPorts(ports: Readonly<Record<number, number | string>>): NodeJS.ProcessEnv {
  return {
    NODE_OPTIONS: `--import=${new URL("redirect-ports.mjs", import.meta.url).href}`,
    TENURE_TEST_PORTS: JSON.stringify(ports),
  };
}

export function hostKey(): string {
  const secret = derived("fixture host key");
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(secret);
  const point = curve.getPublicKey();
  const [d, x, y] = [secret, point.subarray(1, 33), point.subarray(33)].map((bytes) => bytes.toString("base64url"));
  const key = createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", d, x, y } });
  return key.export({ type: "sec1", format: "pem" }).toString();
}

function derived(label: string): Buffer {
  return createHash("sha256").update(label).digest();
}
