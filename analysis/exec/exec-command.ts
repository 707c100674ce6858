/**
 * The command of `tenure exec`. A device gets only plain words that start with an entry of `shell.readOnly`, spelled as the
 * profile spells it, or the profile's own ping command:
 *
 *     typed                               sent
 *     sh ip ro vrf red | include ^B       show ip route vrf red
 *     ping 192.0.2.1 vrf red              ping vrf red 192.0.2.1 repeat 3
 */
import { type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { ShellRules } from "../../plan/device/profile/cli-rules.ts";
import { parseAddress } from "../../services/addresses/address.ts";
import { VRF_NAME } from "../../services/documents/checks/check-spec.ts";
import { FILTER_NAMES, type OutputFilter, rowMatcher } from "./output-filter.ts";
import { type PingTarget, pingProblem } from "./ping.ts";

type Request = { readonly words: readonly string[] } | { readonly ping: PingTarget };
export type ExecCommand = Request & { readonly filters: readonly OutputFilter[] };

/** No word has a character that redirects, separates, quotes, assigns, or asks for help. `^` and `$` are for AS paths. */
const FORBIDDEN = /[^\w .:/,@+*^$-]|\$(?! |$)/u;
/** Inside an expression, a bar without a space before it is an alternative. */
const NEXT_FILTER = / +\| */u;
/** The last word of an entry that takes no further words. */
const END = "$";
const PING_FORM = "expected: ping ADDRESS [vrf NAME] [source ADDRESS]";

export function parseExecCommand(text: string): Result<ExecCommand> {
  if (!/^[ -~]*$/u.test(text)) return refused("a command is one line of ASCII text");
  const [, head = "", tail] = /^([^|]*)(?:\| *(.*))?$/u.exec(text.trim()) ?? [];
  const forbidden = FORBIDDEN.exec(head)?.[0];
  if (forbidden !== undefined) return refused(`a read-only command cannot contain "${forbidden}"`);
  const words = head.split(" ").filter(Boolean);
  if (words.length === 0) return refused("the command is empty");
  const request: Result<Request> = words[0]?.toLowerCase() === "ping" ? parsePing(words.slice(1)) : ok({ words });
  if (request.kind === "error") return request;
  return mapOk(allOk((tail?.split(NEXT_FILTER) ?? []).map(parseFilter)), (filters) => ({ ...request.value, filters }));
}

function parseFilter(text: string): Result<OutputFilter> {
  const [, typed, expression = ""] = /^(\w+) +(.+)$/u.exec(text) ?? [];
  const name = FILTER_NAMES.find((each) => typed !== undefined && each.startsWith(typed.toLowerCase()));
  if (name === undefined) return refused(`expected a filter after "|": ${FILTER_NAMES.join(", ")}, with an expression`);
  const matches = rowMatcher(expression);
  return matches === undefined ? refused(`invalid regular expression after "| ${name}"`) : ok({ name, matches });
}

/** The options may also precede the address, as on IOS. */
function parsePing(words: readonly string[]): Result<Request> {
  const fields = new Map<string, string>();
  for (let at = 0; at < words.length; at += 1) {
    const name = ["vrf", "source"].find((each) => each === words[at]) ?? "address";
    if (name !== "address") at += 1;
    const value = words[at] ?? "";
    const isValid = name === "vrf" ? VRF_NAME.test(value) : parseAddress(value) !== undefined;
    if (!isValid || fields.has(name)) return refused(PING_FORM);
    fields.set(name, value);
  }
  const address = fields.get("address");
  if (address === undefined) return refused(PING_FORM);
  return ok({ ping: { address, vrf: fields.get("vrf"), source: fields.get("source") } });
}

/** Why a device with this profile does not get the command. */
export function execProblem(shell: ShellRules | undefined, command: ExecCommand): string | undefined {
  if (shell === undefined) return "it is not a CLI device. Read its operational data with: tenure state DEVICE PATH";
  if ("ping" in command) return pingProblem(shell, command.ping);
  const sent = readOnlyCommand(shell, command.words);
  return sent.kind === "ok" ? undefined : sent.diagnostics[0]?.message;
}

/** Abbreviated keywords are completed, because a device might complete them to a command that is not listed. */
export function readOnlyCommand({ readOnly = [] }: ShellRules, words: readonly string[]): Result<string> {
  let entries = readOnly.map((entry) => entry.split(" ").map((word) => word.split("|")));
  const keywords: string[] = [];
  while (!entries.some((entry) => entry.length === keywords.length)) {
    const at = keywords.length;
    const listed = [...new Set(entries.flatMap((entry) => entry[at] ?? []))].sort();
    if (at === words.length && listed.includes(END)) break;
    const choices = listed.filter((each) => each !== END);
    const keyword = completed(words[at], choices);
    if (keyword === undefined) {
      const place = at === 0 ? "It lists" : `After "${keywords.join(" ")}" it lists`;
      const start = words.slice(0, at + 1).join(" ");
      return refused(
        `the device's profile does not list "${start}" in shell.readOnly. ${place}: ${choices.join(", ") || "nothing"}`,
      );
    }
    keywords.push(keyword);
    entries = entries.filter((entry) => entry[at]?.includes(keyword));
  }
  return ok([...keywords, ...words.slice(keywords.length)].join(" "));
}

/** `listed` is sorted. `int` stands for `interface`, although it also starts `interfaces`. */
function completed(word: string | undefined, listed: readonly string[]): string | undefined {
  if (word === undefined) return undefined;
  const [first, ...others] = listed.filter((each) => each.toLowerCase().startsWith(word.toLowerCase()));
  return others.every((each) => each.startsWith(first ?? "")) ? first : undefined;
}

function refused(message: string): Result<never> {
  return failure([{ code: "exec-command", severity: "error", message, places: [] }]);
}
