/** Presents SSH exec channels as a terminal, for a device whose own terminal redraws its rows. Each line is one channel. */
import { Duplex } from "node:stream";

/** No configuration has this row. */
export const EXEC_PROMPT = "tenure-exec-channel#";

export function execTerminal(exec: (command: string) => Promise<Duplex>): Duplex {
  const terminal = new Duplex({
    read: () => undefined,
    write(line: Buffer, _encoding, done) {
      terminal.push(line);
      relay(exec, line.toString().trimEnd(), terminal).then(() => {
        done();
      }, done);
    },
  });
  terminal.push(EXEC_PROMPT);
  return terminal;
}

async function relay(exec: (command: string) => Promise<Duplex>, command: string, terminal: Duplex): Promise<void> {
  for await (const chunk of await exec(command)) terminal.push(chunk);
  terminal.push(`\n${EXEC_PROMPT}`);
}
