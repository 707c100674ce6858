/** A set of routes as prefixes and attributes, each with an example: `10.0.0.0/8 le 24 without community 64500:1`. */
import type { Conditions } from "../conditions.ts";
import { type Diagram, PASS } from "../diagrams.ts";
import type { Doubt, Inputs } from "../difference.ts";
import { ADDRESS_WIDTH, type IpVersion, bitsSet, rangeSet } from "../fields.ts";
import type { Traffic } from "../filter-change.ts";
import { LENGTH, VERSION_BIT } from "../prefix-rule.ts";
import { union } from "../sets.ts";
import { withAttributes } from "./describe-attributes.ts";
import { describePrefixes, prefixBits } from "./describe-prefixes.ts";

const ANY_ROUTE: Traffic = { text: "any route", example: { prefix: "192.0.2.0/24" } };

export function routeInputs(conditions: Conditions, versions: readonly IpVersion[]): Inputs {
  const { diagrams } = conditions;
  const valid = versions.map((version) => {
    const lengths = rangeSet(diagrams, LENGTH, { from: 0, to: ADDRESS_WIDTH[version] });
    return bitsSet(diagrams, 0, VERSION_BIT[version], lengths);
  });
  const describeBits = (set: Diagram): readonly Traffic[] =>
    versions
      .flatMap((version) => describePrefixes(diagrams, set, version))
      .map(({ text, example }) => ({ text, example: { prefix: example } }));
  return {
    all: union(diagrams, valid),
    describe: (set) => withAttributes(conditions, set, describeBits),
    bitsOf: (sample) => ("prefix" in sample ? prefixBits(sample.prefix) : ""),
  };
}

/** Of a family whose routes are no IP prefixes, such as EVPN. Only a result that depends on no prefix is known. */
export function otherRouteInputs(conditions: Conditions, family: string): Inputs {
  const describeBits = (set: Diagram): readonly (Traffic | Doubt)[] => [
    set === PASS ? ANY_ROUTE : { doubt: `a match on the prefix of routes of the family ${family}` },
  ];
  return { all: PASS, describe: (set) => withAttributes(conditions, set, describeBits), bitsOf: () => "" };
}
