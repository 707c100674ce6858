/**
 * What a terminal has received since a command, without escape sequences and pagers. A device erases its pager's prompt
 * when it gets a key, and the spaces that do so must not count as indentation:
 *
 *     " --More-- "   "\b\b\b     \b\b\b shutdown"   is   " shutdown"
 */
import { stripVTControlCharacters } from "node:util";

const TAIL = 600;
const PAGERS = [
  String.raw`[-<( ]*more\b.{0,12}?(?:--[->) ]*|\)-*)(?:, next page: .{0,60}quit: (?:control-c|q)| ?or \(q\)uit)?`,
  String.raw`more: <space>,.{0,60}<return>`,
  String.raw`press <space> to continue or <q> to quit:`,
  String.raw`press any key to continue \(q to quit\)`,
  String.raw`lines \d+-\d+`,
];
const PAGER = new RegExp(`^(?:${PAGERS.join("|")})$`, "iu");
/** A backspace, a carriage return or a movement of the cursor. */
const ERASE = String.raw`[\b]|\r(?!\n)|\x1b\[[\d;?]*[A-La-lr]`;
/** The rest of the pager's prompt, if that came late, and its erasure. */
const ERASURE = new RegExp(String.raw`^([^\n]*?)(?!\r+\n)(?:${ERASE})(?:(?: |\x1b\[\d*m)*(?:${ERASE}))*`, "u");
/** A packet ended within an escape sequence, whose rest would look like text. */
const OPEN_ESCAPE = new RegExp(String.raw`\x1b\[[\d;?]*$`, "u");
/** ProCurve starts a row with NEL, or by scrolling. */
const NEXT_ROW = new RegExp(String.raw`\x1bE|\x1b\[1M\x1b\[[\d;]*H\x1b\[1L`, "gu");
/** At the right margin, VRP prints a space and moves the cursor back. */
const MARGIN = " \x1b[1D";

export class ReceivedText {
  /** The pages before the present one, as plain text. */
  #earlier = "";
  #page = "";
  #tail = "";
  /** The prompt that ended the last page. */
  #pager: string | undefined;

  get length(): number {
    return this.#earlier.length + this.#page.length;
  }

  get text(): string {
    return this.#earlier + plain(this.#withoutErasure());
  }

  /** The end of `text`. Its cost does not grow with the text. */
  get tail(): string {
    if (this.#pager === undefined || this.#page.length > TAIL) return plain(this.#tail);
    return `\n${plain(this.#withoutErasure())}`;
  }

  add(text: string): void {
    this.#page += text;
    this.#tail = (this.#tail + text).slice(-TAIL);
  }

  /** True if a pager waits for a key. Its prompt is then removed. */
  turnPage(): boolean {
    const row = lastRow(this.tail);
    if (!PAGER.test(row.trim()) || OPEN_ESCAPE.test(this.#tail)) return false;
    const page = plain(this.#withoutErasure());
    this.#earlier += page.slice(0, page.lastIndexOf("\n") + 1);
    this.#page = this.#tail = "";
    this.#pager = row;
    return true;
  }

  #withoutErasure(): string {
    const [page, pager] = [this.#page, this.#pager];
    if (pager === undefined) return page;
    const endsPager = (rest: string): boolean => PAGER.test((pager + plain(rest)).trim());
    // A device that cannot erase starts a new row.
    const [remnant = "", rest = ""] = ERASURE.exec(page) ?? /^([^\n]*)\n/u.exec(page) ?? [];
    return endsPager(rest) ? page.slice(remnant.length) : page;
  }
}

export function lastRow(text: string): string {
  return text.slice(text.lastIndexOf("\n") + 1);
}

function plain(text: string): string {
  const rows = text.replace(NEXT_ROW, "\n").replaceAll(MARGIN, "");
  return stripVTControlCharacters(rows).replace(/[\r\0]/gu, "");
}
