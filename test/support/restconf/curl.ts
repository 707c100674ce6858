/** curl, as a RESTCONF client that we did not write. */
import { execFile, spawnSync } from "node:child_process";
import { promisify } from "node:util";

export const curlMissing =
  spawnSync("curl", ["--version"]).status === 0 ? undefined : "curl is not installed; run scripts/install-peers debian";

export interface CurlReply {
  readonly status: number;
  readonly head: string;
  readonly body: string;
}

export async function curl(...args: readonly string[]): Promise<CurlReply> {
  const { stdout } = await promisify(execFile)("curl", [
    "-qsSi",
    "--noproxy",
    "127.0.0.1",
    "--max-time",
    "60",
    ...args,
  ]);
  const [head = "", ...body] = stdout.split("\r\n\r\n");
  return { status: Number(head.split(" ")[1]), head, body: body.join("\r\n\r\n") };
}

/** The arguments that send a JSON body. */
export function sending(method: string, body: object, type = "yang-data"): readonly string[] {
  return ["-X", method, "-H", `Content-Type: application/${type}+json`, "--data-raw", JSON.stringify(body)];
}
