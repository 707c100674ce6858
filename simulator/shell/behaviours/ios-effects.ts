/** IOS commands that change other lines: HSRP versions, IP SLA operations, SPAN sources and auto-QoS. */
import { type Block, captures, has, lineOf, removeLines } from "../config-lines.ts";
import { listOf, numbersOf, without } from "../numbers.ts";
import { derive } from "../store.ts";
import { type Behaviour, type Edit, type Groups, INVALID, topLevel } from "./behaviour.ts";

const GROUP_ZERO = /(?<=^(?:no )?standby )(?:0 )?(?=ip|priority|preempt|timers|authentication|name|track)/u;

/** Port lines: a published Catalyst 9300 transcript and a Catalyst 3560 template. The global lines are abridged. */
const PHONE_QOS = {
  mls: {
    global: ["mls qos"],
    port: [
      "srr-queue bandwidth share 1 30 35 5",
      "priority-queue out",
      "mls qos trust device cisco-phone",
      "mls qos trust cos",
    ],
  },
  mqc: {
    global: ["policy-map AutoQos-4.0-Output-Policy", "policy-map AutoQos-4.0-CiscoPhone-Input-Policy"],
    port: [
      "trust device cisco-phone",
      "service-policy input AutoQos-4.0-CiscoPhone-Input-Policy",
      "service-policy output AutoQos-4.0-Output-Policy",
    ],
  },
};

export const IOS_EFFECTS: readonly Behaviour[] = [
  // Public configurations print group 0 under HSRP version 2. That version 1 omits it is unconfirmed.
  { when: GROUP_ZERO, respell: ({ block }) => groupZero(block) },
  {
    when: /^(?:no )?standby version/u,
    after: ({ block }) => {
      for (const line of block.lines) line.text = line.text.replace(GROUP_ZERO, groupZero(block));
    },
  },
  { when: /^no standby 0$/u, after: ({ block }) => removeLines(block, GROUP_ZERO) },
  // Published IOL transcripts: an operation can be edited only while it has no schedule. Its fixed target is unconfirmed.
  {
    when: /^ip sla (\d+)$/u,
    refuse: ({ root }, [number = ""]) =>
      has(root, `ip sla schedule ${number}`) &&
      "Entry already running and cannot be modified\n\t(only can delete (no) and start over)\n\t(check to see if the probe has finished exiting)",
  },
  { when: /^no ip sla (\d+)$/u, after: ({ root }, [number = ""]) => removeLines(root, `ip sla schedule ${number}`) },
  { when: /^(?:no )?icmp-echo/u, refuse: ({ block }) => has(block, "icmp-echo") && INVALID },
  { on: "ios", when: /^(?:auto qos voip cisco-phone|(no) auto qos)/u, before: phoneQos },
  // Public configurations show the sources of one direction in one line.
  {
    on: "ios",
    when: /^(no )?(monitor session \d+ source (?:interface|vlan)) (.+?)(?: both|( [rt]x))?$/u,
    instead: editSources,
  },
];

function groupZero(port: Block): string {
  return has(port, "standby version 2") ? "0 " : "";
}

function phoneQos(edit: Edit, [no]: Groups): void {
  const { global, port } = edit.release === "ios-15" ? PHONE_QOS.mls : PHONE_QOS.mqc;
  if (no === undefined) {
    for (const line of global) derive(topLevel(edit), line);
    for (const line of port) derive(edit, line);
  } else if (lineOf(edit.block, "auto qos voip cisco-phone") !== undefined)
    for (const line of port) removeLines(edit.block, line);
}

function editSources({ root }: Edit, [no, start = "", list = "", direction = ""]: Groups): void {
  const line = new RegExp(`^${start} (.*\\d)${direction}$`, "u");
  const present = sourcesBySlot(captures(root, line)[0]?.[0] ?? "");
  for (const [slot, numbers] of sourcesBySlot(list)) {
    const others = without(present.get(slot) ?? [], numbers);
    present.set(slot, no === undefined ? [...others, ...numbers] : others);
  }
  const items = [...present.keys()].sort().flatMap((slot) => {
    const ranges = listOf(present.get(slot) ?? []).match(/[^,]+/gu) ?? [];
    return ranges.map((range) => slot + range.replace("-", " - "));
  });
  removeLines(root, line);
  if (items.length > 0) root.lines.push({ text: `${start} ${items.join(" , ")}${direction}`, lines: [] });
}

/** `Gi1/0/1 - 2` has the numbers 1 and 2 in the slot `Gi1/0/`. */
function sourcesBySlot(list: string): Map<string, number[]> {
  const slots = new Map<string, number[]>();
  for (const [, slot = "", range = ""] of list.replaceAll(" ", "").matchAll(/([^,]*?)(\d+(?:-\d+)?)(?:,|$)/gu))
    slots.set(slot, [...(slots.get(slot) ?? []), ...numbersOf(range)]);
  return slots;
}
