/**
 * Editing ACLs. Sources for IOS:
 * - Catalyst 2960 guide, "Sequence Numbering Behavior": steps of 10, repeated entries, and the refusal of a used number.
 * - "IP Access List Entry Sequence Numbering", the resequencing example: an extended list holds an entry and its `log` copy.
 * - Reports in ansible-collections/cisco.ios: IOS-XE deletes remarks with their entry, and IPv6 lists need `sequence`.
 * - Its ios_acls examples: trailing remarks have no number, and `no [N] remark` deletes several.
 *
 * Unconfirmed: that IOS 15 deletes remarks too, a `log` copy in a standard list, and the rules of EOS.
 * Also unconfirmed: that an entry inserted before the end leaves trailing remarks where they are.
 */
import {
  EXTENDED_RULE,
  STANDARD_RULE,
  aclNamed,
  covers,
  entriesOf,
  isRemark,
  numberedHeader,
  printedEntries,
  setEntries,
  sharesNumber,
  spelledRule,
} from "../access-lists.ts";
import { type Block, lineOf, linesOf, removeLines } from "../config-lines.ts";
import type { Platform } from "../releases.ts";
import { derive } from "../store.ts";
import { type Behaviour, type Edit, type Groups, INVALID } from "./behaviour.ts";

const mode = /(?<!m)acl$/u;

export const FILTERS: readonly Behaviour[] = [
  { on: "ios-15", mode: /nacl$/u, when: /^\d+ remark /u, refuse: () => INVALID },
  { mode: /nacl$/u, when: /^(?:no )?sequence /u, refuse: () => INVALID },
  { on: "ios", mode: /^ipv6-acl$/u, when: /^(?:no )?\d/u, refuse: () => INVALID },
  { mode, when: /^(?:sequence )?(?:(\d+) )?((?:permit|deny|remark|evaluate) .*)/u, refuse: refusal, instead: addEntry },
  { mode: /nacl$/u, when: /^(?:(\d+) )?(remark .*)/u, refuse: repeatedRemark },
  { mode: /^std-nacl$/u, when: /^(?:(\d+) )?(?:permit|deny) (?:host )?([\d.]+)$/u, refuse: coveredHost },
  { mode, when: /^no (?:sequence )?(?=\d|permit|deny|remark)(\d+)? ?(.*)/u, instead: removeEntry },
  { when: /^resequence ?(\d+)? ?(\d+)?/u, instead: ({ block }, steps) => resequence(block, steps, entriesOf) },
  {
    when: /^ip access-list resequence (\S+) (\d+) (\d+)/u,
    instead: ({ root }, [name, ...steps]) => resequence(aclNamed(root, name), steps, printedEntries),
  },
  {
    when: /^ip access-list (?:standard |extended )?(\S+)$/u,
    refuse: ({ root, isNew }, [name]) =>
      isNew &&
      aclNamed(root, name) !== undefined &&
      "% A named IP access list of another type with this name already exists",
  },
  {
    when: /^access-list (\d+) (.*)/u,
    refuse: (edit, [number, rule]) =>
      refusal({ ...edit, block: { text: numberedHeader(Number(number)), lines: [] } }, [undefined, rule]),
    instead: (edit, [number, rule]) => {
      const header = numberedHeader(Number(number));
      derive(edit, header);
      const block = lineOf(edit.root, header);
      if (block !== undefined) addEntry({ ...edit, block }, [undefined, rule]);
    },
  },
  // Whatever follows the number, the whole list is deleted.
  {
    when: /^no access-list (\d+)/u,
    instead: ({ root }, [number]) => removeLines(root, numberedHeader(Number(number))),
  },
];

function refusal({ block, platform }: Edit, [number, rule = ""]: Groups): string | false {
  const form = block.text.includes(" standard ") ? STANDARD_RULE : EXTENDED_RULE;
  const isIpRule = block.text.startsWith("ip") && /^(?:permit|deny) (?!vlan)/u.test(rule);
  if (isIpRule && !form.test(rule)) return platform === "ios" ? INVALID : "% Invalid input";
  const overwrites = platform === "ios" && block.text.startsWith("ipv6");
  if (overwrites || sharesNumber(block, rule, platform)) return false;
  const isTaken = entriesOf(block).some(
    (each) => each.number === Number(number) && !sharesNumber(block, each.rule, platform),
  );
  return isTaken && (platform === "ios" ? "% Duplicate sequence number." : "% Error: Duplicate sequence number");
}

/** A transcript in ansible-collections/cisco.ios, "ACE remarks implemented out of order by ios_acls module". */
function repeatedRemark({ block }: Edit, [given, remark]: Groups): string | false {
  const text = [given, remark].join(" ").trim();
  return lineOf(block, text) !== undefined && "Duplicate remark statement";
}

/** Cisco Networking Academy, RSE 9.2.1.4: a host cannot follow a range that contains it. Whether `any` counts is unconfirmed. */
function coveredHost({ root, block }: Edit, [given, host = ""]: Groups): string | false {
  const earlier = entriesOf(block).filter(({ number }) => number < Number(given ?? Infinity));
  const covering = earlier.find(({ rule }) => {
    const range = /^(?:permit|deny) ([\d.]+ [\d.]+)/u.exec(rule)?.[1];
    return range !== undefined && covers(root, range, host);
  });
  if (covering === undefined) return false;
  return `% Access rule can't be configured at higher sequence num as it is part of the existing rule at sequence num ${covering.number}`;
}

function nextNumber(acl: Block, platform: Platform): number {
  const numbered = entriesOf(acl).filter(({ rule }) => !sharesNumber(acl, rule, platform));
  return (numbered.at(-1)?.number ?? 0) + 10;
}

/** A rule that the list already has is dropped without a message. */
function addEntry({ block, platform }: Edit, [given, typed = ""]: Groups): void {
  const rule = spelledRule(block, typed, platform);
  if (given === undefined && sharesNumber(block, rule, platform)) {
    block.lines.push({ text: rule, lines: [] });
    return;
  }
  const entries = entriesOf(block);
  if (!isRemark(rule) && entries.some((each) => each.rule === rule)) return;
  const numbered = entries.filter((each) => !sharesNumber(block, each.rule, platform));
  const number = Number(given ?? nextNumber(block, platform));
  const replaced = sharesNumber(block, rule, platform) ? undefined : numbered.find((each) => each.number === number);
  if (!isRemark(rule) && numbered.every((each) => each.number < number)) {
    entries.push(...linesOf(block, "remark").map(({ text }) => ({ number, rule: text })));
    removeLines(block, "remark");
  }
  setEntries(block, [...entries.filter((each) => each !== replaced), { number, rule }]);
}

function removeEntry({ block, platform }: Edit, [number, typed = ""]: Groups): void {
  const rule = spelledRule(block, typed, platform);
  if (rule === "remark") {
    removeLines(block, [number, rule].join(" ").trim());
    return;
  }
  const entries = entriesOf(block);
  const found = entries.find(
    (each) => (number === undefined || each.number === Number(number)) && (rule === "" || each.rule === rule),
  );
  if (found === undefined && number === undefined) block.lines = block.lines.filter(({ text }) => text !== rule);
  setEntries(
    block,
    entries.filter((each) => (isRemark(rule) ? each !== found : each.number !== found?.number)),
  );
}

/** In a published CCNA transcript, IOS gives hosts listed as 1, 3, 2, 4 the numbers 10, 20, 30, 40. */
function resequence(acl: Block | undefined, [start = "10", step = "10"]: Groups, inOrder: typeof entriesOf): void {
  if (acl === undefined) return;
  const entries = inOrder(acl);
  const numbers = [...new Set(entries.map(({ number }) => number))];
  setEntries(
    acl,
    entries.map(({ number, rule }) => ({ number: Number(start) + Number(step) * numbers.indexOf(number), rule })),
  );
}
