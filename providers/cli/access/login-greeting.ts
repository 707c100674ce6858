/** OpenSSH greets a terminal with the source of the user's last login. For a second terminal, that is this connection. */
import type { Duplex } from "node:stream";
import { isProviderError } from "../../error.ts";

const MAX_LENGTH = 4096;

/** The first line of another terminal, which is closed before its shell has started. Empty if the device allows none. */
export async function loginGreeting(openShell: () => Promise<Duplex>, limitMs: number): Promise<string> {
  try {
    return await firstLine(await openShell(), limitMs);
  } catch (error) {
    if (isProviderError(error) && error.code !== "Cancelled") return "";
    throw error;
  }
}

function firstLine(stream: Duplex, limitMs: number): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    const finish = (): void => {
      clearTimeout(timer);
      stream.destroy();
      resolve(/^(.*)[\r\n]/u.exec(text)?.[1] ?? "");
    };
    const timer = setTimeout(finish, limitMs);
    stream.on("error", finish).once("close", finish);
    stream.setEncoding("utf8").on("data", (chunk: string) => {
      text += chunk;
      if (text.includes("\n") || text.length > MAX_LENGTH) finish();
    });
  });
}
