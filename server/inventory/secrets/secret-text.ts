/** The text of an export with secrets. Comments at its end name what it lacks, with the content if that was kept. */
import { type Dialect, dialectOf } from "../../../codec/cli/dialect.ts";
import { extraLines, lacksPassword } from "../../../codec/cli/extra-reads.ts";
import { loadableText } from "../../../codec/cli/loadable-text.ts";
import type { UnmanagedText } from "../../../codec/unmanaged-content.ts";
import type { SecretExport } from "../../../contract/api/history/secret-export.ts";
import { isInSubtree } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { UnmanagedNode } from "../../../model/unmanaged.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { commentMark, vendorText } from "../../../plan/review/configuration-text.ts";
import { renderConfiguration } from "../history/desired-configuration.ts";

/** With secrets in clear text. */
export interface ClearConfiguration {
  readonly tree: DataTree;
  readonly deactivated?: DataTree | undefined;
  /** The nodes that `tree` lacks. */
  readonly unmanaged: readonly UnmanagedNode[];
  readonly texts: readonly UnmanagedText[];
}

type SecretText = Pick<SecretExport, "format" | "text" | "omitted">;

/** Releases up to 0.16.0 stored the placeholder of a Junos account that may not read secrets. */
const WITHHELD = / "\/\* SECRET-DATA \*\/".*/u;

export function secretText({ tree, deactivated, unmanaged, texts }: ClearConfiguration): SecretText {
  const { format, text, omitted: lines } = activeText(tree);
  const omitted = [...lines, ...unmanaged.map(({ path, reason }) => `${path} (${reason})`)];
  const kept = texts.filter(({ path }) => unmanaged.some((each) => isInSubtree(path, each.path)));
  const inactive = deactivated === undefined ? "" : activeText(deactivated).text;
  const notes = [
    ...omitted.map((line) => `Not included: ${line}`),
    ...kept.map((each) => `unmanaged: ${each.path}: ${each.text}`),
    ...inactive.split("\n").flatMap((line) => (line === "" ? [] : `deactivated: ${line}`)),
  ];
  const mark = commentMark(tree.schema);
  const comment = (note: string): string =>
    format === "xml" ? `<!-- ${note.replaceAll("--", "-&#45;")} -->\n` : `${mark} ${note}\n`;
  const gap = notes.length === 0 || text === "" || text.endsWith("\n") ? "" : "\n";
  return { format, text: text + gap + notes.map(visibleText).map(comment).join(""), omitted };
}

function activeText(tree: DataTree): SecretText {
  const dialect = dialectOf(tree.schema);
  if (dialect !== undefined) return cliText(dialect, tree);
  const lines = vendorText(tree)?.split("\n");
  if (lines === undefined) return { format: "xml", text: renderConfiguration(tree, "xml"), omitted: [] };
  const withheld = lines.filter((line) => WITHHELD.test(line));
  return {
    format: "cli",
    text: lines.filter((line) => !WITHHELD.test(line)).join("\n"),
    omitted: withheld.map((line) => line.replace(WITHHELD, " (the account may not read secrets)")),
  };
}

function cliText(dialect: Dialect, tree: DataTree): SecretText {
  const incomplete = [...extraLines(dialect, tree)].filter(([, line]) => lacksPassword(line));
  const roots = new Map(tree.roots);
  for (const [key] of incomplete) roots.delete(key);
  const omitted = incomplete.map(([, { text }]) => `${text} (the device does not show its passwords)`);
  return { format: "cli", text: loadableText(dialect, roots), omitted };
}
