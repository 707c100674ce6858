/** Hides the secrets in the output of a command, which may be configuration, a log or a report. In doubt, more is hidden. */
import { isSecretKeyword } from "../../codec/cli/broad-secrets.ts";
import type { Dialect } from "../../codec/cli/dialect.ts";
import { matchLine } from "../../codec/cli/match-line.ts";
import type { Pattern } from "../../codec/cli/pattern.ts";
import { hiddenStart } from "../../codec/cli/secret-rules.ts";
import { isHarmless } from "../../codec/cli/secret-words.ts";
import { MASK } from "../../codec/cli/statements.ts";
import { wordsOf } from "../../codec/cli/words.ts";

const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----[^]*?(?:-----END [A-Z ]*-----|$)/gu;
const JSON_MEMBER = /"([\w-]{1,100})": ?"(?:[^"\\]|\\.)*"/gu;
/** As in `Auth key : abc` and `password=abc`. */
const LABEL = /(?<![\w-])((?:community )?[\w-]+) *[:=] *(?=\S)/giu;
/** As in `Authentication text, string "abc"` of HSRP and VRRP. */
const AUTHENTICATION = /\bauthentication\b[^"]{0,40}?(?:\bstring (?=\S)|(?<= )(?="))/iu;
/** A line of configuration follows these words of a log, or the line numbers of IOS. */
const QUOTED_LINE = /\b(?:command: ?|cmd=)|^\d+ : +/iu;

interface Block {
  readonly indent: number;
  readonly text: string;
  readonly pattern: Pattern | undefined;
}

/** A row is cut at its secret. */
export function rowsWithoutSecrets(output: string, dialect: Dialect): readonly string[] {
  const rows = output.replace(PRIVATE_KEY, MASK).split("\n");
  const open: Block[] = [];
  return rows.map((whole, at) => {
    const row = whole.trimEnd().replace(JSON_MEMBER, maskedMember);
    const indent = indentOf(row);
    if (indent < 0) return "";
    const text = row.slice(indent);
    while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
    const above = open.map((each) => each.text);
    const parent = open.length === 0 ? dialect.root : open.at(-1)?.pattern;
    const hasChildren = indentOf(rows[at + 1] ?? "") > indent;
    const step = parent && matchLine(parent, wordsOf(text), { absence: "none", above, hasChildren })?.step;
    open.push({ indent, text, pattern: step?.pattern });
    const secret = step?.pattern.value?.type === "secret" ? step.value : undefined;
    const start = Math.min(
      secret ? Math.max(0, text.indexOf(secret)) : Infinity,
      // The step of a line without a pattern has this guess already.
      step === undefined ? (hiddenStart(dialect.secrets, text, above) ?? Infinity) : Infinity,
      isHarmless(text) ? Infinity : reportedStart(text, dialect),
    );
    return start === Infinity ? row : row.slice(0, indent + start) + MASK;
  });
}

function maskedMember(member: string, name: string): string {
  return isSecretKeyword(name) ? `"${name}":"${MASK}"` : member;
}

/** For the forms that configuration does not have. Infinity if there is no secret. */
function reportedStart(text: string, { secrets }: Dialect): number {
  const label = text.matchAll(LABEL).find(([, name = ""]) => isSecretKeyword(name.replace(" ", "-")));
  const command = endOf(QUOTED_LINE.exec(text));
  const inCommand = command === Infinity ? undefined : hiddenStart(secrets, text.slice(command));
  return Math.min(endOf(label), endOf(AUTHENTICATION.exec(text)), command + (inCommand ?? Infinity));
}

function endOf(match: RegExpExecArray | null | undefined): number {
  return match ? match.index + match[0].length : Infinity;
}

function indentOf(row: string): number {
  return row.search(/\S/u);
}
