/** The managed scope of a device as terminal text. */
import type { ReadWarning } from "../../../model/unmanaged.ts";
import type { ScopeReport } from "./scope-report.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { counted } from "../../text/value-text.ts";

const SHOWN_NODES = 20;
const SHOWN_MODULES = 3;

/** No lines if everything is managed. At most `limit` nodes are listed. */
export function scopeLines({ unmanaged, warnings, excludedModules }: ScopeReport, limit = SHOWN_NODES): string[] {
  const lines: string[] = [];
  if (unmanaged.length > 0) {
    lines.push(`${counted(unmanaged.length, "unmanaged node")} (not imported or changed):`);
    for (const { path, message, reason } of unmanaged.slice(0, limit)) lines.push(`  ${path}: ${message} [${reason}]`);
    if (unmanaged.length > limit) lines.push(`  and ${String(unmanaged.length - limit)} more; --json lists all`);
  }
  if (excludedModules.length > 0) {
    const names = excludedModules.slice(0, SHOWN_MODULES).join(", ");
    const more = excludedModules.length > SHOWN_MODULES ? ", ..." : "";
    lines.push(`${counted(excludedModules.length, "module")} outside the managed model family: ${names}${more}`);
  }
  lines.push(...warnings.map(warningText));
  return lines.map((line) => visibleText(line));
}

export function warningText({ message, path, count }: ReadWarning): string {
  if (path === "/" && count === 1) return `Warning: ${message}`;
  return `Warning: ${message} (${count === 1 ? "at" : `${String(count)} times, first at`} ${path})`;
}

/** Quotes a path as one shell word, whatever its keys contain. */
export function shellWord(text: string): string {
  return /["$`\\!]/.test(text) ? `'${text.replaceAll("'", `'\\''`)}'` : `"${text}"`;
}
