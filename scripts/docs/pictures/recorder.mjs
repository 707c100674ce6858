// Runs commands in a terminal, and keeps each state of its screen as a frame.
import { spawn } from "node:child_process";
import xterm from "@xterm/headless";

/** How long a frame is shown. */
const SECONDS = { word: 0.12, longestWait: 1.5, question: 6, comment: 1.5, result: 4 };
/** A screen that changes sooner than this makes no frame. */
const SHORTEST_FRAME_SECONDS = 0.1;

const PROMPT = "\u001b[36m$\u001b[0m ";
const QUESTION = "[y/N] ";

export class Recorder {
  /** Each has `seconds`, and the `lines` of the screen. A line is a list of `{ text, colour, bold }`. */
  frames = [];
  #shell;
  #terminal;

  /** `shell` has the `cwd` and `env` of the commands. */
  constructor(shell, { columns, rows }) {
    this.#shell = shell;
    this.#terminal = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true });
  }

  async comment(text) {
    await this.#write(`${PROMPT}\u001b[36m# ${text}\u001b[0m\r\n`);
    this.#capture(SECONDS.comment);
  }

  /** Answers a question with yes. Throws unless the command prints the text `expected`. */
  async run(command, { expected }) {
    console.error(`$ ${command}`);
    await this.#type(command);
    const output = await this.#follow(this.#startInTerminal(command));
    if (!output.includes(expected)) throw new Error(`${command} did not print "${expected}":\n${output}`);
    this.#capture(SECONDS.result);
    await this.#write("\r\n");
  }

  async #type(command) {
    await this.#write(PROMPT);
    for (const word of command.split(" ")) {
      await this.#write(`${word} `);
      this.#capture(SECONDS.word);
    }
    await this.#write("\r\n");
  }

  /** Tenure uses colours and asks questions only on a terminal, which `script` provides. */
  #startInTerminal(command) {
    const { cols, rows } = this.#terminal;
    const sized = `stty cols ${cols} rows ${rows}; ${command}`;
    return spawn("script", ["--quiet", "--command", sized, "/dev/null"], this.#shell);
  }

  async #follow(child) {
    let output = "";
    let lastChange = Date.now();
    for await (const chunk of child.stdout.setEncoding("utf8")) {
      const waited = (Date.now() - lastChange) / 1000;
      if (waited >= SHORTEST_FRAME_SECONDS) this.#capture(Math.min(waited, SECONDS.longestWait));
      await this.#write(chunk);
      output += chunk;
      lastChange = Date.now();
      if (output.endsWith(QUESTION)) {
        this.#capture(SECONDS.question);
        child.stdin.write("y\n");
      }
    }
    return output;
  }

  #write(text) {
    return new Promise((resolve) => this.#terminal.write(text, resolve));
  }

  #capture(seconds) {
    const screen = this.#terminal.buffer.active;
    const lines = Array.from({ length: this.#terminal.rows }, (_, row) => spansOf(screen.getLine(screen.baseY + row)));
    this.frames.push({ seconds, lines });
  }
}

/** Joins neighbouring characters of one style. */
function spansOf(line) {
  const spans = [];
  for (const [column, text] of [...line.translateToString(true)].entries()) {
    const cell = line.getCell(column);
    const colour = cell.getFgColor();
    const bold = cell.isBold() !== 0;
    const last = spans.at(-1);
    if (last?.colour === colour && last.bold === bold) last.text += text;
    else spans.push({ text, colour, bold });
  }
  return spans;
}
