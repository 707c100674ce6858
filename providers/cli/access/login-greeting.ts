/** OpenSSH greets a terminal with the source of the user's last login. For a second terminal, that is this connection. */
import type { Duplex } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { isProviderError } from "../../error.ts";

const MAX_LENGTH = 65_536;

interface Greeting {
  readonly limitMs: number;
  readonly isWanted: (line: string) => boolean;
  readonly isPrompt: (line: string) => boolean;
}

/** The wanted line of another terminal, or an empty string. The terminal is closed without waiting for its shell. */
export async function loginGreeting(openShell: () => Promise<Duplex>, greeting: Greeting): Promise<string> {
  try {
    return await wantedLine(await openShell(), greeting);
  } catch (error) {
    if (isProviderError(error) && error.code !== "Cancelled") return "";
    throw error;
  }
}

function wantedLine(stream: Duplex, { limitMs, isWanted, isPrompt }: Greeting): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    let wanted: string | undefined;
    const finish = (): void => {
      clearTimeout(timer);
      stream.destroy();
      resolve(wanted ?? "");
    };
    const timer = setTimeout(finish, limitMs);
    stream.on("error", finish).once("close", finish);
    stream.setEncoding("utf8").on("data", (chunk: string) => {
      text += chunk;
      const lines = stripVTControlCharacters(text).split(/[\r\n]/u);
      const unfinished = lines.pop() ?? "";
      wanted = lines.find(isWanted);
      if (wanted !== undefined || isPrompt(unfinished.trim()) || text.length > MAX_LENGTH) finish();
    });
  });
}
