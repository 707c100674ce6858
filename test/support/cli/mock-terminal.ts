/** A terminal with fixed replies, for the logins and pagers of platforms that the simulator lacks. */
import { Duplex } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { vi } from "vitest";
import { Shell } from "../../../providers/cli/shell.ts";

/**
 * `reply(line)` gives the output, or `{ asks }` for a question. `prompt` may be a function. With `pager`, output stops
 * after `pager.rows` rows at `pager.prompt`, and a space prints `pager.erase` and the next page.
 */
export function mockTerminal({ greeting = "", prompt, reply, pager }, print) {
  const crlf = (text) => print(text.replaceAll("\n", "\r\n"));
  const promptText = () => (typeof prompt === "function" ? prompt() : prompt);
  let rest = [];
  const page = () => {
    const rows = rest.splice(0, pager?.rows ?? Infinity);
    crlf(rows.map((row) => `${row}\n`).join("") + (rest.length > 0 ? pager.prompt : promptText()));
  };
  crlf(greeting.asks ?? greeting + promptText());
  return (typed) => {
    if (rest.length > 0) {
      print(pager.erase);
      return page();
    }
    const line = typed.replace(/\n$/u, "");
    const output = reply(line);
    if (output.asks !== undefined) return crlf(`${line}\n${output.asks}`);
    crlf(`${line}\n`);
    rest = output === "" ? [] : output.replace(/\n$/u, "").split("\n");
    return page();
  };
}

/**
 * The text arrives in packets of `packetSize` characters. `typed` has all that the device received.
 * `settled(work)` gives the result, or the error's message. It needs fake timers, and lets time pass only while the device is silent.
 */
export function mockShell(rules, device, packetSize = Infinity) {
  const typed = [];
  const packets = [];
  const stream = new Duplex({
    read: () => undefined,
    write(chunk, _encoding, done) {
      typed.push(String(chunk));
      receive(String(chunk));
      done();
    },
  });
  const settled = async (work) => {
    let outcome;
    void work.catch((error) => error.message).then((result) => (outcome = { result }));
    for (await setImmediate(); outcome === undefined; await setImmediate()) {
      if (packets.length > 0) stream.push(packets.shift());
      else vi.advanceTimersToNextTimer();
    }
    return outcome.result;
  };
  const receive = mockTerminal(device, (text) => {
    for (let at = 0; at < text.length; at += packetSize) packets.push(text.slice(at, at + packetSize));
  });
  const timeouts = { requestMs: 60_000, readMs: 60_000, commitMs: 60_000 };
  const { signal } = new AbortController();
  return { typed, settled, shell: new Shell(stream, { target: "r1", rules, timeouts, signal, deadline: Infinity }) };
}
