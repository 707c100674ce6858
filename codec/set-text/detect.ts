/** Tells the text of Junos and SR Linux from the other forms of a configuration file. */
import type { Schema } from "../../model/schema.ts";
import { looksLikeXml } from "../input/saved-session.ts";
import { withoutTerminalLines } from "../input/terminal-capture.ts";
import { type SetSyntax, setSyntaxOf } from "./syntax.ts";

const JSON_START = /^\s*(?:\{(?!\w+[:}])|\[(?!edit\b))/u;
const YAML_START = /^(?:---(?:\s|$)|%YAML|(?!(?:inactive|active|delete|replace|protect):)["']?[\w.:-]+["']?:(?:\s|$))/u;

/** The syntax in which to read the text. Undefined if the modules have none, or for XML, JSON, YAML and an empty file. */
export function setSyntaxFor(schema: Schema, text: string): SetSyntax | undefined {
  const syntax = setSyntaxOf(schema);
  if (syntax === undefined || looksLikeXml(text) || JSON_START.test(withoutTerminalLines(text))) return undefined;
  const first = /^[^\S\r\n]*([^\s#].*)/mu.exec(text)?.[1];
  return first === undefined || YAML_START.test(first) ? undefined : syntax;
}
