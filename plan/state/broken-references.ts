/**
 * The broken references that a request must state. A statement is the object's name in the plan, as one word:
 *
 *     VLAN 30 is removed, but is still used by ...        VLAN-30
 *     route-map TYPO does not exist, but is used by ...   route-map-TYPO
 *
 * The links and the state check judge the loss of a port or an address. Other references are only guessed from a name,
 * or only order commands, so they refuse nothing.
 */
import { groupBy } from "../../model/grouped.ts";
import type { StoredText } from "../../model/coded-text.ts";
import type { UnstatedLoss } from "../filters/route-warnings.ts";
import { namesText } from "../text/value-text.ts";

export interface BrokenReference {
  readonly statement: string;
  readonly message: string;
}

export interface DeviceBreaks {
  readonly name: string;
  readonly breaks: readonly BrokenReference[];
}

const CODES: ReadonlySet<string> = new Set(["removed-while-used", "missing-target"]);
const KINDS: ReadonlySet<string> = new Set([
  ...["VLAN", "VRF", "ACL"],
  ...["PrefixList", "CommunityList", "ASPathList", "RoutingPolicy"],
]);
/** The same objects, as the lines of a CLI device name them. */
const LINE = /^(?:VLAN|(?:ip )?vrf|route-map|(?:[\w-]+ ){0,2}(?:prefix|access|[\w-]*community)-list) /u;
const STATEMENT = /^(?:[^:]+:)?(?:VLAN|VRF|ACL|(?:ip-)?vrf|route-map|routing-policy|(?:\w+-)+list)-/u;
const MAX_STATEMENT = 100;
const SHOWN_DEVICES = 5;

export function brokenReferences(
  effects: readonly (StoredText & { readonly kind: string })[],
): readonly BrokenReference[] {
  return effects.flatMap(({ kind, code = "", values = [], message }) => {
    const [label] = values;
    if (!CODES.has(code) || typeof label !== "string" || !(KINDS.has(kind) || LINE.test(label))) return [];
    const words = label.match(/[\w.:/-]+/gu) ?? [];
    return { statement: words.join("-").slice(0, MAX_STATEMENT), message };
  });
}

/** Only for wording: a port could have such a name too. */
export function isObjectStatement(statement: string): boolean {
  return STATEMENT.test(statement);
}

export function unstatedBreaks(
  devices: readonly DeviceBreaks[],
  stated: readonly string[] = [],
): readonly UnstatedLoss[] {
  const unstated = devices
    .flatMap(({ name, breaks }) => breaks.map((each) => ({ name, ...each })))
    .filter(({ name, statement }) => !stated.includes(statement) && !stated.includes(`${name}:${statement}`));
  return groupBy(unstated, ({ message }) => message).map((same) => {
    const [{ statement, message }] = same;
    const names = same.map(({ name }) => name);
    return { problem: `${namesText(names, SHOWN_DEVICES)}: ${message}`, statements: [statement] };
  });
}
