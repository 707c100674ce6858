/** Structured logs of the long-running processes: one JSON object a line, always on standard error. */
import { type Logger, destination, pino } from "pino";
import { visibleBlock } from "../model/visible-text.ts";

export interface LoggerOptions {
  /** Name of the part that logs: `api`, `worker`. */
  readonly name: string;
  /** Default: `TENURE_LOG`, else `info`. */
  readonly level?: string;
  /** Where lines go; default standard error, since standard output belongs to results. */
  readonly write?: (line: string) => void;
}

/** Needs: callers log ids, digests and counts; never credentials, secrets or configuration. */
export function createLogger(options: LoggerOptions): Logger {
  const { name, level = process.env["TENURE_LOG"] ?? "info", write = standardError() } = options;
  const settings = {
    name,
    level,
    base: { pid: process.pid },
    timestamp: pino.stdTimeFunctions.isoTime,
    hooks: { streamWrite: visibleBlock },
  };
  return pino(settings, { write });
}

const MAX_UNWRITTEN_BYTES = 1024 * 1024;

/** A log on a full disk must not end the process. Pino does not get the stream, whose flush would wait for space. */
function standardError(): (line: string) => void {
  const stream = destination({ dest: 2, sync: true, maxLength: MAX_UNWRITTEN_BYTES });
  stream.on("error", () => undefined);
  // The stream writes its backlog only when it accepts a line.
  stream.on("drop", () => stream.write(""));
  return (line) => void stream.write(line);
}
