/** Runs the gNMI server that scripts/peers/install-gnmi builds. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import { peerPath } from "../peer-folder.ts";
import { TLS, USER } from "./lab.ts";

const PROGRAM = peerPath("gnmi", "gnmi-server");

export const ygotMissing = existsSync(PROGRAM)
  ? undefined
  : "the gNMI server is not built; run scripts/install-peers gnmi";

/** Returns the port. The server stops with the test. */
export async function startYgot(config: object, flags: readonly string[] = []): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-ygot-"));
  const files = Object.entries({ cert: TLS.cert, key: TLS.key, config: JSON.stringify(config) });
  for (const [name, text] of files) await writeFile(join(folder, name), text);
  const server = spawn(PROGRAM, [...files.map(([name]) => `-${name}=${join(folder, name)}`), ...flags], {
    env: { PEER_USERNAME: USER.name, PEER_PASSWORD: USER.password },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(server, "exit");
  onTestFinished(async () => {
    server.stdin.end();
    await exited;
    await rm(folder, { recursive: true });
  });
  for await (const line of createInterface(server.stdout)) return Number(line);
  throw new Error("the gNMI server exited before it listened");
}
