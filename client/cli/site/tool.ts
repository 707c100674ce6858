import { execFile } from "node:child_process";

export interface ToolRun {
  /** Undefined if the program is not installed. */
  readonly code: number | undefined;
  readonly out: string;
  readonly err: string;
}

const MAX_OUTPUT_BYTES = 2 ** 28;

export interface ToolOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly onErr?: (text: string) => void;
}

/** Runs a program without a shell. Never rejects. */
export function runTool(program: string, args: readonly string[], { env, onErr }: ToolOptions): Promise<ToolRun> {
  return new Promise((resolve) => {
    const child = execFile(program, args, { encoding: "utf8", maxBuffer: MAX_OUTPUT_BYTES, env }, (error, out, err) => {
      if (error === null) resolve({ code: 0, out, err });
      else if (error.code === "ENOENT") resolve({ code: undefined, out, err });
      else
        resolve({ code: typeof error.code === "number" ? error.code : 1, out, err: err === "" ? error.message : err });
    });
    if (onErr !== undefined) child.stderr?.on("data", onErr);
  });
}
