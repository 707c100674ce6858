import { expect, test } from "vitest";
import { escapedTerminal } from "../../../client/cli/output/terminal.ts";
import { createSession } from "../../../client/cli/session.ts";
import { createLogger } from "../../../runtime/logging.ts";
import { runInProcess } from "../../support/run-cli.ts";

const TEXT = "a\u001b[31m\u0007\u009b\u202e\u2028\u{e0041}\rb";
const SHOWN = "a\\u{1b}[31m\\u{7}\\u{9b}\\u{202e}\\u{2028}\\u{e0041}\\rb";
const PRINTABLE = /^[ -~\n]+$/u;

function printed(result, { form = "text", outIsTerminal = true } = {}): string {
  let out = "";
  const write = (text: string) => (out += text);
  const terminal = escapedTerminal({ out: write, err: write, environment: {}, outIsTerminal, errIsTerminal: true });
  createSession(terminal, form).result({ text: TEXT }, () => result);
  return out;
}

test("case 386: output is escaped on a terminal and exact in a pipe", () => {
  expect(printed(`x,\t${TEXT}\r\n`)).toBe(`x,\t${SHOWN}\r\n`);
  expect(printed(TEXT, { outIsTerminal: false })).toBe(`${TEXT}\n`);
});

test("only Tenure's own colours reach a terminal", () => {
  expect(printed([{ style: "create", text: TEXT }])).toBe(`\u001b[32m${SHOWN}\u001b[0m\n`);
});

test("JSON keeps its value, in results and in logs", () => {
  const lines = [printed("", { form: "json" }), printed(JSON.stringify({ text: TEXT }, undefined, 2))];
  createLogger({ name: "test", level: "info", write: (line) => lines.push(line) }).info({ text: TEXT });
  expect(lines.map((line) => JSON.parse(line).text)).toEqual([TEXT, TEXT, TEXT]);
  expect(lines.join("")).toMatch(PRINTABLE);
});

test("a usage error is escaped", async () => {
  expect((await runInProcess(["status", `--${TEXT}`], {})).err).toContain(SHOWN);
});
