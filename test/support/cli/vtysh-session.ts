/** One vtysh for many commands, because its start costs far more than a command. It shares no code with the provider. */
import { once } from "node:events";

/** Some errors end without a newline. */
const PROMPT = /(?:^|\n)(?:%.* )?([\w.-]+(?:\([^()\n]*\))?#) ?$/u;

/** `send(line)` gives the output and the next prompt. */
export async function openVtysh(router) {
  const child = router.spawn("sh", "-c", "TERM=dumb COLUMNS=5000 exec vtysh 2>&1");
  const closed = once(child, "close");
  // A write to a vtysh that has ended fails in `reply`.
  child.stdin.on("error", () => {});
  const chunks = child.stdout.setEncoding("utf8")[Symbol.asyncIterator]();

  async function reply() {
    let text = "";
    while (!PROMPT.test(text.slice(-200))) {
      const { value, done } = await chunks.next();
      if (done) throw new Error(`vtysh ended after: ${text}`);
      text += value;
    }
    const rows = text.split("\n");
    return { output: rows.slice(1, -1).join("\n"), prompt: rows.at(-1).trim() };
  }

  await reply();
  return {
    send(line) {
      child.stdin.write(`${line}\n`);
      return reply();
    },
    async close() {
      child.stdin.end();
      await chunks.return();
      await closed;
    },
  };
}
