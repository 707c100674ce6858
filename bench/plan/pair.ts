/** What bench `plan` compares: a network and the same with ten changes; rules in two orders. As XML, which all sides read. */
import { generateNetwork } from "../model/generate.ts";

export interface TreePair {
  readonly observed: string;
  readonly desired: string;
  /** Leafs of one side, or its entries where the pair is a list. */
  readonly size: number;
}

export const CHANGES = 10;

/** About `leafs` leafs on each side; `CHANGES` changes of every kind that a compare knows. */
export function networkPair(leafs: number): TreePair {
  const { text, leafs: size } = generateNetwork({ leafs, encoding: "xml" });
  return { observed: text, desired: EDITS.reduce(replaceOnce, text), size };
}

interface Edit {
  /** Stands in the text exactly once, however large the network is. */
  readonly from: string;
  readonly to: string;
}

const TUNNEL_ADDRESS = (ip: string) => `<address><ip>${ip}</ip><prefix-length>31</prefix-length></address>`;
const FIRST_RULE = rule(
  10,
  "198.0.0.0/32",
  "<payload-protocol>tcp</payload-protocol><lowest-port>1024</lowest-port><highest-port>2048</highest-port><forwarding-action>permit</forwarding-action><cookie>c2VjcmV0IHRva2Vu</cookie>",
);
const SECOND_RULE = rule(
  20,
  "198.0.0.1/32",
  "<payload-protocol>udp</payload-protocol><lowest-port>1024</lowest-port><highest-port>2048</highest-port><forwarding-action>deny</forwarding-action>",
);
const THIRD_RULE = rule(
  30,
  "198.0.0.2/32",
  "<payload-protocol>47</payload-protocol><forwarding-action>permit</forwarding-action>",
);

const EDITS: readonly Edit[] = [
  // A leaf gets another value, one appears, one goes.
  { from: "to rack 0, port 0<", to: "to rack 0, port 0, moved<" },
  { from: "<customer-name>customer-7919-1<", to: "<maximum-ports>32</maximum-ports><customer-name>customer-7919-1<" },
  { from: "<route-description>static 0</route-description>", to: "" },
  // So does an entry of a list, and one of a list in a list.
  {
    from: "<routes>",
    to: "<routes><route><destination-prefix>203.0.113.0/24</destination-prefix><next-hop-address>blackhole</next-hop-address></route>",
  },
  { from: TUNNEL_ADDRESS("10.0.0.14"), to: "" },
  // Two changes: one value of a leaf-list for another.
  {
    from: "<name>peers-0</name><remote-as>64600</remote-as><family>types:ipv4-unicast<",
    to: "<name>peers-0</name><remote-as>64600</remote-as><family>types:vpnv4-unicast<",
  },
  // One entry of a user-ordered list moves.
  { from: FIRST_RULE + SECOND_RULE + THIRD_RULE, to: THIRD_RULE + FIRST_RULE + SECOND_RULE },
  // Two changes: another case of a choice, which takes the addresses along.
  {
    from: `<ipv4>${TUNNEL_ADDRESS("10.0.0.6")}${TUNNEL_ADDRESS("10.0.0.7")}</ipv4>`,
    to: "<switching><mode>access</mode><access-segment>1000</access-segment></switching>",
  },
];

function replaceOnce(text: string, { from, to }: Edit): string {
  const [before, after, ...more] = text.split(from);
  if (before === undefined || after === undefined || more.length > 0)
    throw new Error(`expected exactly one occurrence: ${from}`);
  return before + to + after;
}

export type ListOrder = "reversed" | "shuffled";

/** One filter with `entries` rules, which the desired side has in another order. */
export function rulePair(entries: number, order: ListOrder): TreePair {
  const observed = Array.from({ length: entries }, (_, index) => index + 1);
  const desired = order === "reversed" ? [...observed].reverse() : shuffled(observed);
  return { observed: filterOf(observed), desired: filterOf(desired), size: entries };
}

function filterOf(numbers: readonly number[]): string {
  const rules = numbers.map((number) =>
    rule(number, "198.51.100.0/24", "<forwarding-action>permit</forwarding-action>"),
  );
  return `<network xmlns="urn:tenure:bench:network"><filters><filter><filter-name>long</filter-name>${rules.join("")}</filter></filters></network>\n`;
}

function rule(number: number, source: string, rest: string): string {
  return `<rule><sequence-number>${String(number)}</sequence-number><source-prefix>${source}</source-prefix>${rest}</rule>`;
}

/** Every permutation is as likely as another (Fisher and Yates), and it is the same one each time. */
function shuffled(numbers: readonly number[]): readonly number[] {
  const result = [...numbers];
  let state = 1;
  for (let last = result.length - 1; last > 0; last -= 1) {
    // The generator of Park and Miller; products stay below 2^53.
    state = (state * 48_271) % 2_147_483_647;
    const other = state % (last + 1);
    [result[last], result[other]] = [result[other]!, result[last]!];
  }
  return result;
}
