/** A file as a sequence of documents, each of which can be replaced, deleted or followed by new ones. */
import { newlineOf } from "./edit-document.ts";

interface Part {
  /** Its `---` line, if that holds nothing else. */
  readonly marker: string;
  readonly firstLine: number;
  /** With the comments around the document. */
  body: string;
  isDeleted: boolean;
  readonly followers: string[];
}

const HEADING = /^# =====.*\r?\n/mu;
/** The comments that `tenure discover` writes above a document. */
const GENERATED =
  /^# (?:Configured, but not in this document|\w+ in the device's own model, because):\r?\n(?:# {3}.*\r?\n)*/gmu;
const CONTENT = /^[ \t]*(?!---\s*$)[^\s#]/mu;

export class DocumentFile {
  readonly path: string;
  readonly isJson: boolean;
  readonly #newline: string;
  readonly #parts: Part[] = [];

  constructor(path: string, text: string) {
    this.path = path;
    this.isJson = /\.json$/iu.test(path);
    this.#newline = newlineOf(text);
    let firstLine = 1;
    for (const whole of text.split(/(?<=\n)(?=---(?:\s|$))/u)) {
      const marker = /^---[ \t]*\r?\n/u.exec(whole)?.[0] ?? "";
      this.#parts.push({ marker, firstLine, body: whole.slice(marker.length), isDeleted: false, followers: [] });
      firstLine += whole.split("\n").length - 1;
    }
  }

  /** Lines are those of the original text. */
  documentAt(line: number): string {
    return this.#partAt(line).body;
  }

  /** For a copy that is to follow the document. */
  copyOf(line: number): string {
    const body = this.documentAt(line).replace(/^---[ \t]*/u, "");
    const start = Math.max(body.search(CONTENT), 0);
    return body.slice(start);
  }

  replace(line: number, text: string): void {
    this.#partAt(line).body = text;
  }

  delete(line: number): void {
    this.#partAt(line).isDeleted = true;
  }

  addAfter(line: number, text: string): void {
    this.#partAt(line).followers.push(text.replace(/\r?\n/gu, this.#newline));
  }

  /** Undefined if no document is left. */
  text(): string | undefined {
    let text = "";
    let carried = "";
    const append = (marker: string, body: string): void => {
      const isFirst = text === "" && this.#parts[0]?.marker === "";
      const comments = HEADING.test(body) ? carried.replace(HEADING, "") : carried;
      text += text === "" || text.endsWith("\n") ? "" : this.#newline;
      text += (isFirst ? "" : marker) + comments + body;
      carried = "";
    };
    for (const [index, { marker, body, isDeleted, followers }] of this.#parts.entries()) {
      if (isDeleted) carried += remainingComments(body, index === 0);
      else append(marker, body);
      for (const each of followers) append(`---${this.#newline}`, each);
    }
    return CONTENT.test(text) ? text + carried.replace(HEADING, "") : undefined;
  }

  #partAt(line: number): Part {
    const part = this.#parts.filter(({ firstLine }) => firstLine <= line).at(-1);
    if (part === undefined) throw new RangeError(`${this.path} has no line ${String(line)}`);
    return part;
  }
}

/** The comment directly above a deleted document is about it. A heading is not, and the top of a file may not be. */
function remainingComments(body: string, isTop: boolean): string {
  const above = body.slice(0, Math.max(body.search(CONTENT), 0)).replace(GENERATED, "");
  const kept = isTop ? above : above.replace(/(?:^#(?! =====).*\r?\n)+(?![^])/mu, "");
  return kept.trim() === "" ? "" : kept;
}
