/** pygnmi, as installed by scripts/peers/install-pygnmi. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { peerPath } from "../peer-folder.ts";
import { TLS, USER } from "./lab.ts";

const PYTHON = peerPath("pygnmi", "bin", "python");

export const pygnmiMissing = existsSync(PYTHON)
  ? undefined
  : "pygnmi is not installed; run scripts/install-peers pygnmi";

/** A method of pygnmi's client and its keyword arguments. */
export type PygnmiCall = readonly ["capabilities" | "get" | "set" | "subscribe", object];

export async function pygnmi(port: number, ...calls: readonly PygnmiCall[]): Promise<readonly unknown[]> {
  const task = JSON.stringify({ port, calls, ca: TLS.ca, login: { username: USER.name, password: USER.password } });
  const { stdout } = await promisify(execFile)(PYTHON, [join(import.meta.dirname, "pygnmi_calls.py"), task]);
  return JSON.parse(stdout.trimEnd().split("\n").at(-1)!) as unknown[];
}

export const get = (path: string, encoding = "json_ietf"): PygnmiCall => ["get", { path: [path], encoding }];
export const set = (request: object): PygnmiCall => ["set", { encoding: "json_ietf", ...request }];

/** The value in the result of a Get with one update. */
export function valueIn(result: unknown): unknown {
  return (result as { notification: [{ update: [{ val: unknown }] }] }).notification[0].update[0].val;
}
