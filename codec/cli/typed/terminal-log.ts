/** The prompts of a terminal log, and the rows between them that nobody typed as commands. */
import type { Line } from "../split-lines.ts";

/** EOS names ranges and groups in its modes, after the supervisor or VRF: `sw(s1)(config-if-Et1-2,7)#`. */
export const PROMPT = /^\s*\w[\w.@/:-]*(?:\([\w./:,+-]+\))*[#>] ?/u;
const LOGIN =
  /^(?:login as:|Username:|Using username |User Access Verification|Last login:|Password:$|\S+@\S+ [Pp]assword:)/u;
/** The output of `show running-config` and its kind is configuration. */
const SHOW_STATE = /^(?:do\s+)?(?:sh|sho|show)\s+(?!ru|star|conf|active|session-c|derived)\S/iu;

/** The numbers of the rows of a login with its banner, and of the output of `show`. Only a prompt ends either. */
export function outputRows(top: readonly Line[]): ReadonlySet<number> {
  const rows = new Set<number>();
  let start: number | undefined;
  for (const { text, number } of top) {
    if (PROMPT.test(text)) {
      for (let row = start ?? number; row < number; row += 1) rows.add(row);
      start = SHOW_STATE.test(text.replace(PROMPT, "")) ? number + 1 : undefined;
    } else if (LOGIN.test(text)) start ??= number;
  }
  return rows;
}
