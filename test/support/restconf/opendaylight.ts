/** Runs the OpenDaylight server that scripts/peers/install-restconf builds. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { peerPath } from "../peer-folder.ts";

export const opendaylightMissing = existsSync(peerPath("restconf", "stamp"))
  ? undefined
  : "the RESTCONF server is not built; run scripts/install-peers restconf";

export interface Opendaylight {
  readonly port: number;
  readonly stop: () => Promise<unknown>;
}

export async function startOpendaylight(): Promise<Opendaylight> {
  const options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-classpath", ".:lib/*"];
  const server = spawn("java", [...options, "Main", "yang"], { cwd: peerPath("restconf") });
  const [exited, log] = [once(server, "exit"), text(server.stderr)];
  const stop = (): Promise<unknown> => {
    server.stdin.end();
    return exited;
  };
  for await (const line of createInterface(server.stdout)) return { port: Number(line), stop };
  throw new Error(`OpenDaylight exited before it listened:\n${await log}`);
}
