/** The clauses of a route map that test or set an attribute with a value of their own, not with a list. */
import type { AnswerAfter, Attribute, AttributeTest } from "../conditions.ts";
import { hasMember, hasValue } from "../routes/attribute-tests.ts";
import { ATTRIBUTES } from "../routes/attributes.ts";
import { linesOf } from "../routes/settings.ts";
import { communityNames } from "./list-rules.ts";
import type { Platform } from "./platforms.ts";

interface Clause {
  readonly attribute: Attribute;
  /** One value. Other forms, such as `match tag list` or `match metric 10 +- 2`, are not modelled. */
  readonly value: RegExp;
}

const NUMBER = /0|[1-9]\d*/gu;

/** By the keyword after `match` or `set`. */
const CLAUSES: ReadonlyMap<string, Clause> = new Map<string, Clause>([
  ["tag", { attribute: "tag", value: NUMBER }],
  ["metric", { attribute: "metric", value: NUMBER }],
  ["local-preference", { attribute: "localPreference", value: NUMBER }],
  ["origin", { attribute: "origin", value: /igp|egp|incomplete/gu }],
  ["route-type", { attribute: "routeType", value: /internal|external|local/gu }],
  [
    "source-protocol",
    { attribute: "protocol", value: /(?:bgp|eigrp|ospf|ospfv3)\b(?: \d+)?|connected|static|kernel|isis|rip/gu },
  ],
  ["source-vrf", { attribute: "sourceVrf", value: /\S+/gu }],
  ["rpki", { attribute: "rpki", value: /valid|invalid|not-?found/gu }],
  ["interface", { attribute: "interfaces", value: /(?<!\S)(?!any$)[A-Za-z]\S*/gu }],
]);

/** The settings of these attributes have several keywords. */
const LIST_SETTINGS: readonly (readonly [RegExp, Attribute])[] = [
  [/^set (?:community|comm-list) /u, "communities"],
  [/^set large-?comm/u, "largeCommunities"],
  [/^set ext(?:ended-)?comm/u, "extendedCommunities"],
  [/^set as-path /u, "asPath"],
];

const COMMUNITY_SETTING = /^set community (.+?)(?: additive)?$/u;

/** The attribute that a `match` or `set` line names. */
export function attributeOf(line: string): Attribute | undefined {
  return LIST_SETTINGS.find(([start]) => start.test(line))?.[1] ?? clauseIn(line)?.attribute;
}

/** A route must pass one of them. Undefined if the line is not modelled. Only IOS takes several values. */
export function clauseTests(platform: Platform, line: string): readonly AttributeTest[] | undefined {
  const { attribute, values } = clauseIn(line) ?? {};
  if (attribute === undefined || values === undefined || (values.length > 1 && platform !== "ios")) return undefined;
  const test = ATTRIBUTES[attribute].shape === "set" ? hasMember : hasValue;
  return values.map((value) => test(attribute, value));
}

/** Only `set tag`, and `set community` with values of its own, are modelled. */
export const answerAfter: AnswerAfter = (test, setting) => {
  let answer: ReturnType<AnswerAfter> = "unchanged";
  for (const line of linesOf(setting)) {
    const value = valueSetBy(line);
    const isAdded = line.endsWith(" additive");
    if (value === undefined || (isAdded && test.isMembership !== true)) return undefined;
    if (test.holds(value)) answer = "yes";
    else if (!isAdded) answer = "no";
  }
  return answer;
};

function valueSetBy(line: string): readonly string[] | undefined {
  if (line.startsWith("set tag ")) return clauseIn(line)?.values;
  const communities = COMMUNITY_SETTING.exec(line)?.[1] ?? "";
  return communities === "none" ? [] : communityNames(communities);
}

function clauseIn(line: string): { readonly attribute: Attribute; readonly values?: readonly string[] } | undefined {
  const [, keyword = "", ...words] = line.split(/ +/u);
  const clause = CLAUSES.get(keyword);
  if (clause === undefined) return undefined;
  const text = words.join(" ");
  const values = text.match(clause.value);
  return { attribute: clause.attribute, ...(values?.join(" ") === text && { values }) };
}
