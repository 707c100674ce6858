/** `--trace FILE`: the device sessions of one command. */
import type { Trace } from "../../model/trace.ts";
import { counted } from "../../plan/text/value-text.ts";
import { writeTextFile } from "../text-file.ts";
import type { ExitCode } from "./exit-code.ts";
import type { Session } from "./session.ts";

export const SHARING_NOTE = "Secrets are replaced; addresses, names and descriptions are not.";

/** The file is written also if the command fails. */
export async function withTrace(
  session: Session,
  { file, devices }: { readonly file: string; readonly devices: readonly string[] },
  run: () => Promise<ExitCode>,
): Promise<ExitCode> {
  await writeTextFile(file, "", "replace");
  const params = await session.api.call("POST /v1/traces", { body: devices.length === 0 ? {} : { devices } });
  const write = async (): Promise<void> =>
    writeTrace(session, file, await session.api.call("DELETE /v1/traces/:trace", { params }));
  const code = await run().catch(async (error: unknown) => {
    await write().catch(() => undefined);
    throw error;
  });
  await write();
  return code;
}

export async function writeTrace(session: Session, file: string, trace: Trace): Promise<void> {
  await writeTextFile(file, `${JSON.stringify(trace, undefined, 2)}\n`, "replace");
  const omitted = trace.omitted === undefined ? "" : `, without ${String(trace.omitted)} earlier ones`;
  session.remark(`Wrote ${counted(trace.sessions.length, "session")} to ${file}${omitted}. ${SHARING_NOTE}`);
}
