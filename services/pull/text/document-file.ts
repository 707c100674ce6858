/** A file as a sequence of documents, each of which can be replaced, deleted or followed by new ones. */
import { Parser } from "yaml";
import { readYaml } from "../../../codec/yaml/read-yaml.ts";
import { newlineOf } from "./edit-document.ts";

interface Part {
  /** The `...` line that ends the previous document, then its directives and its `---` line, if that holds nothing else. */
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
const CONTENT = /^(?!%)[ \t]*(?!---\s*$)[^\s#]/mu;
const DOCUMENT_END = /^\.\.\.(?:[ \t].*)?(?:\r?\n|$)/u;
const MARKER = new RegExp(String.raw`(?:${DOCUMENT_END.source})?(?:(?:%.*\r?\n)*---[ \t]*\r?\n)?`, "u");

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
    for (const whole of splitAtMarkers(text)) {
      const marker = MARKER.exec(whole)?.[0] ?? "";
      this.#parts.push({ marker, firstLine, body: whole.slice(marker.length), isDeleted: false, followers: [] });
      firstLine += whole.split(/\r\n?|\n/u).length - 1;
    }
  }

  /** Lines are those of the original text. */
  documentAt(line: number): string {
    return this.#partAt(line).body;
  }

  /** False if an edit there could reach another document, as in a file whose lines end with a carriage return. */
  isSeparate(line: number): boolean {
    const read = readYaml(this.path, this.documentAt(line));
    return read.kind === "ok" && read.value.length === 1;
  }

  /** With the comments above it, but without a marker. */
  bareAt(line: number): string {
    return this.documentAt(line).replace(/^---[ \t]*/u, "");
  }

  /** For a copy that is to follow the document. */
  copyOf(line: number): string {
    const body = this.bareAt(line);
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
    let isOpen = false;
    const append = (marker: string, body: string): void => {
      const isFirst = text === "" && this.#parts[0]?.marker === "";
      const comments = HEADING.test(body) ? carried.replace(HEADING, "") : carried;
      text += text === "" || text.endsWith("\n") ? "" : this.#newline;
      text += (isFirst ? "" : marker) + comments + body;
      carried = "";
      isOpen = CONTENT.test(body);
    };
    // A deleted document leaves no `...` behind, unless another document needs it as its end.
    const neededPart = (marker: string, previous: Part | undefined): string =>
      previous?.isDeleted === true && !isOpen ? marker.replace(DOCUMENT_END, "") : marker;
    for (const [index, { marker, body, isDeleted, followers }] of this.#parts.entries()) {
      if (isDeleted) carried += remainingComments(body, index === 0);
      else append(neededPart(marker, this.#parts[index - 1]), body);
      for (const each of followers) append(`---${this.#newline}`, each);
    }
    const hasDocument = this.#parts.some(
      ({ body, isDeleted, followers }) => followers.length > 0 || (!isDeleted && CONTENT.test(body)),
    );
    return hasDocument ? text + carried.replace(HEADING, "") : undefined;
  }

  #partAt(line: number): Part {
    const part = this.#parts.filter(({ firstLine }) => firstLine <= line).at(-1);
    if (part === undefined) throw new RangeError(`${this.path} has no line ${String(line)}`);
    return part;
  }
}

/** Before each `...` and `---` that the YAML parser takes as a marker. Directives stay with the `---` that follows them. */
function splitAtMarkers(text: string): readonly string[] {
  const starts = new Set([0]);
  let hasDirective = false;
  for (const token of new Parser().parse(text)) {
    if (token.type === "doc-end") starts.add(token.offset);
    if (token.type === "directive") hasDirective = true;
    if (token.type !== "document") continue;
    const marker = token.start.find(({ type }) => type === "doc-start");
    if (marker !== undefined && !hasDirective) starts.add(marker.offset);
    hasDirective = false;
  }
  return [...starts].map((start, at, all) => text.slice(start, all[at + 1]));
}

/** The comment directly above a deleted document is about it. A heading is not, and the top of a file may not be. */
function remainingComments(body: string, isTop: boolean): string {
  const above = body.slice(0, Math.max(body.search(CONTENT), 0)).replace(GENERATED, "");
  const kept = isTop ? above : above.replace(/(?:^#(?! =====).*\r?\n)+(?![^])/mu, "");
  return kept.trim() === "" ? "" : kept;
}
