/**
 * The broken references that a request must state. A statement is the object's name in the plan, as one word:
 *
 *     VLAN 30 is removed, but is still used by ...        VLAN-30
 *     route-map TYPO does not exist, but is used by ...   route-map-TYPO
 *     interface Loopback0 is removed, but ...             Loopback0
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

/** Other objects may be built in, as a class or an SNMP view is, or be created by their first use, as a VLAN is. */
const MUST_EXIST =
  /^(?:(?:ip )?vrf|route-map|key chain|(?:[\w-]+ ){0,2}(?:prefix|access|as-path|[\w-]*community)[- ]list) /u;
const STATEMENT = /^(?:[^:]+:)?(?:VLAN|VRF|ACL|(?:ip-)?vrf|user|address|daemon|(?:\w+-)+(?:list|map|chain|policy))-/u;
const MAX_STATEMENT = 100;
const SHOWN_DEVICES = 5;

export function brokenReferences(effects: readonly StoredText[]): readonly BrokenReference[] {
  return effects.flatMap(({ code, values = [], message }) => {
    const [label] = values;
    if (typeof label !== "string") return [];
    const isBroken = code === "removed-while-used" || (code === "missing-target" && MUST_EXIST.test(label));
    return isBroken ? { statement: statementOf(label), message } : [];
  });
}

/** The warnings about a section's commands for which the profile names a loss. */
export function hiddenLosses(warnings: readonly StoredText[]): readonly BrokenReference[] {
  return warnings.flatMap(({ code, values: [statements = []] = [], message }) =>
    code === "hidden-loss" ? [statements].flat().map((statement) => ({ statement, message })) : [],
  );
}

/** A port has the statement that the state check takes too. A long path keeps its end, which has the name. */
function statementOf(label: string): string {
  const words = label.replace(/^interface (?=\S+$)/u, "").match(/[\w.:/-]+/gu) ?? [];
  return words.join("-").slice(-MAX_STATEMENT).replace(/^\W+/u, "");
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
    const [{ message }] = same;
    const names = [...new Set(same.map(({ name }) => name))];
    const statements = [...new Set(same.map(({ statement }) => statement))];
    return { problem: `${namesText(names, SHOWN_DEVICES)}: ${message}`, statements };
  });
}
