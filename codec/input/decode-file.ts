/** Bytes to text, for every file that a user supplies. Protocol messages are always UTF-8 and use `decodeText`. */
import { type Result, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { decodeText } from "../decode-text.ts";

export interface FileDecoding {
  /** For formats that are often saved in a Windows code page. Otherwise such a file is refused. */
  readonly fallback?: "windows-1252";
}

const NOT_TEXT: readonly (readonly [readonly number[], string])[] = [
  [[0xff, 0xfe, 0, 0], "UTF-32"],
  [[0, 0, 0xfe, 0xff], "UTF-32"],
  [[0x50, 0x4b, 3, 4], "a ZIP archive or an Office document"],
  [[0xd0, 0xcf, 0x11, 0xe0], "an Office document"],
  [[0x1f, 0x8b], "compressed with gzip"],
];
const DECLARES_LATIN = /^\s*<\?xml[^>]*encoding\s*=\s*["'](?:iso-8859-1|latin-?1|windows-1252)["']/iu;

/** Reads UTF-8, UTF-16, and XML that declares Latin-1. Drops byte order marks. Never replaces a character. */
export function decodeFile(bytes: Uint8Array, source: string, { fallback }: FileDecoding = {}): Result<string> {
  const refused = (what: string): Result<never> =>
    failure([
      {
        code: "not-utf8",
        severity: "error",
        message: `the file is ${what}`,
        remedy: "save it as UTF-8 text",
        places: [{ kind: "source", position: { source, line: 1, column: 1 } }],
      },
    ]);
  const known = NOT_TEXT.find(([start]) => start.every((byte, at) => bytes[at] === byte));
  if (known !== undefined) return refused(known[1]);
  const utf16 = utf16Order(bytes);
  if (utf16 !== undefined) {
    try {
      return ok(withoutMarks(new TextDecoder(utf16, { fatal: true }).decode(bytes)));
    } catch {
      return refused("truncated or invalid UTF-16");
    }
  }
  const utf8 = decodeText(bytes, source);
  const isLatin =
    utf8.kind === "error" && (fallback !== undefined || DECLARES_LATIN.test(windows1252(bytes.subarray(0, 200))));
  return mapOk(isLatin ? ok(windows1252(bytes)) : utf8, withoutMarks);
}

/** By the byte order mark, or by the zero bytes of two ASCII characters (YAML 1.2, 5.2). */
export function utf16Order(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  const zeros = [...bytes.subarray(0, 4)].map((byte) => (byte === 0 ? "0" : "x")).join("");
  if ((bytes[0] === 0xff && bytes[1] === 0xfe) || zeros === "x0x0") return "utf-16le";
  return (bytes[0] === 0xfe && bytes[1] === 0xff) || zeros === "0x0x" ? "utf-16be" : undefined;
}

/** Without `stream`, some Node versions decode 0x80 to 0x9F as Latin-1. */
function windows1252(bytes: Uint8Array): string {
  return new TextDecoder("windows-1252").decode(bytes, { stream: true });
}

function withoutMarks(text: string): string {
  return text.replace(/^(?:\uFEFF|\xEF\xBB\xBF)+/u, "");
}
