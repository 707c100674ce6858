/** XML as it is saved from a NETCONF session: with framing (RFC 6242, 4), and perhaps with other messages. */
import { type Result, ok } from "../../model/diagnostic.ts";
import { inputProblem } from "./input-problem.ts";
import { withoutTerminalLines } from "./terminal-capture.ts";

const END_OF_MESSAGE = "]]>]]>";
const CHUNKED = /^\s*#\d+\r?\n\s*</u;
const DECLARATION = /^\s*<\?xml\s[^>]*\?>/u;
const COMMENTS = /<!--[^]*?(?:-->|$)/gu;
/** `decodeFile` has handled these. */
const DECODED = /encoding\s*=\s*["'](?:utf-?8|utf-16(?:le|be)?|us-ascii|iso-8859-1|latin-?1|windows-1252)["']/iu;
const NOT_DATA = /<\/(?:[\w.-]+:)?(?:hello|rpc)>$|<(?:[\w.-]+:)?ok\s*\/>\s*<\/(?:[\w.-]+:)?rpc-reply>$/u;

/** A session may start with a login banner. */
export function looksLikeXml(saved: string): boolean {
  const text = withoutTerminalLines(saved);
  return /^\s*</u.test(text) || CHUNKED.test(text) || (!/^\s*[{[]/u.test(text) && /hello>\s*\]\]>\]\]>/u.test(text));
}

/** The message that holds data. Its lines and columns are those of the file, unless it came in chunks. */
export function savedXml(text: string, source: string): Result<string> {
  const parts = splitMessages(text);
  const last = parts.pop() ?? "";
  const rest = CHUNKED.test(last) ? (joinChunks(last) ?? joinChunks(last.replaceAll("\r\n", "\n"))) : [last];
  if (rest === undefined)
    return inputProblem(
      "saved-session",
      source,
      "NETCONF chunked framing is truncated, or its sizes do not match the content",
      "save the reply again, or remove the #SIZE and ## lines",
    );
  const messages = [...parts, ...rest];
  const data = messages.length === 1 ? messages : messages.filter(hasData);
  const [only] = data;
  if (only === undefined || data.length > 1)
    return inputProblem(
      "saved-session",
      source,
      `the saved NETCONF session has ${String(data.length)} replies with data`,
      "keep exactly one reply to get-config",
    );
  return ok(blank(text.slice(0, Math.max(0, text.indexOf(only)))) + withoutDeclaration(only));
}

/** Junos ends a session with a comment. */
function hasData(message: string): boolean {
  const xml = message.replace(COMMENTS, "").trimEnd();
  return xml.includes("<") && !NOT_DATA.test(xml.slice(-200));
}

/** A file that has the marker only in comments is one message. */
function splitMessages(text: string): string[] {
  const isFramed = text.includes(END_OF_MESSAGE) && text.replace(COMMENTS, "").includes(END_OF_MESSAGE);
  return isFramed ? text.split(END_OF_MESSAGE) : [text];
}

/** Pasted text often has white space before the declaration, and an editor does not update the declared encoding. */
function withoutDeclaration(xml: string): string {
  return xml.replace(DECLARATION, (found) =>
    found.includes("encoding") && !DECODED.test(found) ? found : blank(found),
  );
}

function blank(text: string): string {
  return text.replace(/[^\r\n]/gu, " ");
}

/** Sizes count bytes. Undefined if they do not fit. */
function joinChunks(text: string): readonly string[] | undefined {
  const bytes = new TextEncoder().encode(`\n${text.trim()}\n`);
  const decode = (from: number, to?: number): string => new TextDecoder().decode(bytes.subarray(from, to));
  const messages: string[] = [];
  let chunks: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const [header, size] = /^\s*#(#|\d+)\n/u.exec(decode(at, at + 32)) ?? [];
    if (header === undefined) return chunks.length > 0 || decode(at).includes("<") ? undefined : messages;
    at += header.length;
    if (size === "#") {
      messages.push(chunks.join(""));
      chunks = [];
    } else {
      chunks.push(decode(at, at + Number(size)));
      at += Number(size);
    }
  }
  return chunks.length === 0 ? messages : undefined;
}
