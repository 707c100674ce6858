/** The outdated services in `service list` and `status`. */
import type { ServiceView } from "../../../contract/api/services/views.ts";
import { grouped } from "../../../model/grouped.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { type OutdatedReason, remedyCommand } from "../../../services/inputs/outdated-reason.ts";
import { linesText } from "../output/terminal-text.ts";

const SHOWN_REASONS = 20;

/** Services with the same reason share a line. Empty if none is outdated. */
export function outdatedText(services: readonly Pick<ServiceView, "name" | "outdated">[]): string {
  const all = services.flatMap(({ name, outdated = [] }) => outdated.map((reason) => ({ name, reason })));
  if (all.length === 0) return "";
  const lines = [...grouped(all, ({ reason }) => reason.message)].map(
    ([message, found]) => `  ${namesText(found.map(({ name }) => name))}: ${message}`,
  );
  const more = lines.length - SHOWN_REASONS;
  return `\n${linesText([
    "outdated services:",
    ...lines.slice(0, SHOWN_REASONS),
    ...(more > 0 ? [`  and ${String(more)} more reasons (for details: tenure service show NAME)`] : []),
    ...nextCommands(all.map(({ reason }) => reason)).map((command) => `next: ${command}`),
  ])}`;
}

function nextCommands(reasons: readonly OutdatedReason[]): readonly string[] {
  const commands = (remedy: OutdatedReason["remedy"]): readonly string[] =>
    reasons.filter((each) => each.remedy === remedy).map((each) => remedyCommand(undefined, each));
  const refresh = reasons.some(({ remedy }) => remedy !== "upgrade") ? ["tenure service refresh --all"] : [];
  return [...new Set([...commands("import"), ...refresh, ...commands("upgrade")])];
}
