/** The text of Junos and SR Linux on the small modules. */
import { setLines } from "../../codec/set-text/print-set-text.ts";
import { type SetTextOptions, readSetText } from "../../codec/set-text/read-set-text.ts";
import { type SetSyntax, type Vendor, setSyntaxOf } from "../../codec/set-text/syntax.ts";
import { ciSet } from "./resources/ci-sets.ts";
import { compileSet } from "./resources/module-set.ts";
import { valueOf } from "./results.ts";

export async function smallSyntax(vendor: Vendor): Promise<SetSyntax> {
  return setSyntaxOf(await compileSet(ciSet(vendor)))!;
}

export function textTools(syntax: SetSyntax) {
  const read = (text: string, options: Partial<SetTextOptions> = {}) =>
    readSetText(syntax, text, { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "t", ...options });
  const roots = (text: string) => valueOf(read(text)).roots;
  const findings = (text: string) => {
    const result = read(text);
    return (result.kind === "ok" ? result.warnings : result.diagnostics).map(
      ({ places, message }) => `${places.find((each) => each.kind === "source")?.position.line}: ${message}`,
    );
  };
  return { read, roots, findings, lines: (text: string) => setLines(syntax, roots(text)) };
}
