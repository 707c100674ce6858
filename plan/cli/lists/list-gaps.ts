/** The gaps of a rule list that lacks a needed entry for a time. */
import { pathOf } from "../../../codec/cli/predict/state.ts";
import type { Chain } from "../../../codec/cli/predict/store.ts";
import { singleSpaced } from "../../../codec/cli/single-spaced.ts";
import { wholeText } from "../../../codec/cli/statements.ts";
import type { Gap } from "../order/gaps.ts";

export function blockingGap(list: Chain, rule: string): Gap {
  return gapOf("packet-loss", list, rule, "may then deny what both configurations permit");
}

export function leakingGap(list: Chain, rule: string): Gap {
  const gap = gapOf("packet-leak", list, rule, "may then let through what both configurations block");
  return { ...gap, remedy: "Write the new list under another name, and bind that instead" };
}

function gapOf(code: string, list: Chain, rule: string, harm: string): Gap {
  const header = wholeText(list);
  const message = `${header} lacks ${JSON.stringify(singleSpaced(rule))} for a moment, and ${harm}`;
  return { code, message, subject: `${header} ${harm}`, paths: [pathOf(list)], cause: pathOf(list) };
}
