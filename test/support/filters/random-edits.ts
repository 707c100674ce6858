/** Random edits of the access list of one interface, as two configuration texts. */
import { randomEntry } from "./random-entries.ts";

const STYLES = [
  { platform: "ios", family: "ipv4", header: "ip access-list extended" },
  { platform: "eos", family: "ipv4", header: "ip access-list" },
  { platform: "ios", family: "ipv6", header: "ipv6 access-list" },
  { platform: "eos", family: "ipv6", header: "ipv6 access-list" },
  { platform: "ios", family: "ipv4", header: "ip access-list extended", isUnnumbered: true },
  { platform: "ios", family: "ipv4", names: ["101", "2001"] },
  { platform: "eos", family: "ipv4", header: "ip access-list" },
  { platform: "ios", family: "ipv4", header: "ip access-list standard", isStandard: true },
  { platform: "eos", family: "ipv4", header: "ip access-list standard", isStandard: true },
  { platform: "ios", family: "ipv4", names: ["10", "1301"], isStandard: true },
  { platform: "eos", family: "ipv6", header: "ipv6 access-list standard", isStandard: true },
];

/** An entry for all packets would hide the later ones, so only the end of a list may have it. */
const ALL_PACKETS = /^\S+ (?:ip(?:v6)? any )?any(?: log)?$/u;

/** Devices refuse an entry that the list already has. */
function newEntry(dice, style, entries) {
  const plain = (text) => text.replace(/^\S+ | log$/gu, "");
  const candidates = dice.times(20, () => randomEntry(dice, style)).filter((text) => !ALL_PACKETS.test(text));
  return candidates.find((text) => entries.every((entry) => plain(entry.text) !== plain(text))) ?? "remark spare";
}

function randomList(dice, style) {
  const entries = [];
  for (const seq of dice.times(2 + dice.below(style.isStandard ? 5 : 24), (at) => 10 * (at + 1)))
    entries.push({ seq, text: seq > 20 && dice.oneIn(10) ? `remark rule ${seq}` : newEntry(dice, style, entries) });
  const all = style.isStandard ? "any" : `${style.family === "ipv4" ? "ip" : "ipv6"} any any`;
  const last = { seq: 10 * (entries.length + 1), text: `${dice.pick(["permit", "deny"])} ${all}` };
  return dice.oneIn(2) ? [...entries, last] : entries;
}

const flipped = (text) => text.replace(/^permit|^deny/u, (action) => (action === "deny" ? "permit" : "deny"));

/** Each gets the entries without one, and that one. */
const ENTRY_EDITS = {
  insert: ({ others, entry, gap, text }) => [...others, entry, { seq: gap, text }],
  delete: ({ others }) => others,
  change: ({ others, entry, text }) => [...others, { ...entry, text }],
  flip: ({ others, entry }) => [...others, { ...entry, text: flipped(entry.text) }],
  move: ({ others, entry, gap }) => [...others, { ...entry, seq: gap }],
  renumber: ({ others, entry }) => [...others, entry].map(({ seq, text }) => ({ seq: 2 * seq + 100, text })),
};

function editedList(dice, style, entries, edit) {
  const entry = dice.pick(entries);
  const others = entries.filter((each) => each !== entry);
  const gap = 10 * dice.below(entries.length + 1) + 5;
  const edited = ENTRY_EDITS[edit]({ others, entry, gap, text: newEntry(dice, style, entries) });
  return edited.toSorted((one, other) => one.seq - other.seq);
}

function listLines(style, name, entries) {
  if (style.header === undefined) return entries.map(({ text }) => `access-list ${name} ${text}`);
  const keyword = style.platform === "ios" && style.family === "ipv6" ? "sequence " : "";
  const lines = entries.map(({ seq, text }) => (style.isUnnumbered ? ` ${text}` : ` ${keyword}${seq} ${text}`));
  return [`${style.header} ${name}`, ...lines];
}

function configuration(style, lists, attached) {
  const ipv6 = style.platform === "ios" ? "ipv6 traffic-filter" : "ipv6 access-group";
  const lines = [
    style.platform === "ios" ? "interface GigabitEthernet1" : "interface Ethernet1",
    " description uplink",
    ...(attached === undefined ? [] : [` ${style.family === "ipv4" ? "ip access-group" : ipv6} ${attached} in`]),
    ...Object.entries(lists).flatMap(([name, entries]) => ["!", ...listLines(style, name, entries)]),
  ];
  return { text: `${lines.join("\n")}\n`, attached };
}

const EDITS = [
  ...["insert", "delete", "change", "flip", "move", "insert", "change", "renumber"],
  ...["attach", "detach", "delete the list", "define the list", "replace the list"],
];

/** Consecutive numbers take the styles and the edits in turn. */
export function randomEdit(dice, number) {
  const style = STYLES[number % STYLES.length];
  const hasNumbers = style.header !== undefined && !style.isUnnumbered;
  const edit = EDITS[number % EDITS.length].replace("renumber", hasNumbers ? "renumber" : "move");
  const [name, otherName] = style.names ?? ["EDGE", "EDGE-2"];
  const entries = randomList(dice, style);
  const edited = editedList(dice, style, entries, edit in ENTRY_EDITS ? edit : "change");
  const inUse = configuration(style, { [name]: entries }, name);
  const unused = configuration(style, { [name]: entries }, undefined);
  const missing = configuration(style, {}, name);
  const pairs = {
    attach: [unused, inUse],
    detach: [inUse, unused],
    "delete the list": [inUse, missing],
    "define the list": [missing, inUse],
    "replace the list": [name, otherName].map((used) =>
      configuration(style, { [name]: entries, [otherName]: edited }, used),
    ),
  };
  const [before, after] = pairs[edit] ?? [inUse, configuration(style, { [name]: edited }, name)];
  if (before.text === after.text) return randomEdit(dice, number);
  return { platform: style.platform, family: style.family, edit, before, after };
}
