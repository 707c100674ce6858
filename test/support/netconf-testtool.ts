/** OpenDaylight's netconf-testtool on a loopback port: a candidate without confirmed commit, and locks that are not enforced. */
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import ssh2 from "ssh2";
import { startTiedProcess } from "../../runtime/temporal/tied-process.ts";
import { eventually } from "./eventually.ts";
import type { NetconfAddress } from "./ncclient/client.ts";
import { readHello } from "./netconfd-probe.ts";
import { peerPath } from "./peer-folder.ts";
import type { YangSource } from "../../model/yang/compile-yang.ts";
import { freePort } from "./fixed-ports.ts";

const JAR = peerPath("netconf-testtool", "netconf-testtool-7.0.4-executable.jar");
const HOST = "127.0.0.1";

export interface NetconfPeer extends NetconfAddress {
  readonly privateKey: string;
  readonly stop: () => Promise<void>;
}

export function testtoolMissing(): string | undefined {
  return existsSync(JAR) ? undefined : "netconf-testtool is not installed. Run: scripts/install-peers";
}

/** Serves the modules with an empty configuration. It accepts any login. */
export async function startTesttool(modules: readonly YangSource[]): Promise<NetconfPeer> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-testtool-"));
  await writeModules(join(folder, "yang"), modules);
  const privateKey = ssh2.utils.generateKeyPairSync("ecdsa", { bits: 256 }).private;
  const login = { port: await freePort(), user: "admin", privateKey, privateKeyFile: join(folder, "user_key") };
  await writeFile(login.privateKeyFile, privateKey, { mode: 0o600 });
  const server = await startTiedProcess(
    "java",
    [
      ...["-XX:TieredStopAtLevel=1", `-Djava.io.tmpdir=${folder}`, "-jar", JAR, "--md-sal", "true", "--exi", "false"],
      ...["--ip", HOST, "--starting-port", String(login.port), "--schemas-dir", join(folder, "yang")],
    ],
    {},
  );
  const stop = async (): Promise<void> => {
    await server.stop();
    await rm(folder, { recursive: true, force: true });
  };
  try {
    const hostKey = await eventually("its hello", () => readHello({ ...login, limitMs: 30_000 }), { pauseMs: 250 });
    return { ...login, host: HOST, hostKey, stop };
  } catch (cause) {
    await stop();
    throw new Error(`netconf-testtool did not start:\n${server.lastOutput()}`, { cause });
  }
}

/** The server finds a module only if its file name has the revision. */
async function writeModules(folder: string, modules: readonly YangSource[]): Promise<void> {
  await mkdir(folder);
  for (const { name, text } of modules) {
    const revision = /revision "?([\d-]{10})/u.exec(text)?.[1];
    await writeFile(join(folder, revision === undefined ? name : name.replace(".yang", `@${revision}.yang`)), text);
  }
}
