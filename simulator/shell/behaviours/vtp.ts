/** VTP on IOS. Sources: vswitch (see switching.ts), and published lab transcripts for a client and for `vtp primary`. */
import { type Block, captures, has, lastWord, lineOf, removeLines, valueOf } from "../config-lines.ts";
import { listOf, without } from "../numbers.ts";
import { vtpMode } from "../unlisted.ts";
import type { Behaviour } from "./behaviour.ts";

export const VTP: readonly Behaviour[] = [
  { on: "ios", when: /^(?:no )?vlan \d/u, refuse: ({ root }) => vlanRefusal(root) },
  {
    on: "ios",
    when: /^vlan (\d+)$/u,
    after: ({ root, line, isNew }, [id]) => {
      const vlan = lineOf(root, line);
      if (vlan !== undefined && isNew && !fitsDatabase(root, Number(id))) vlan.failsOnExit = true;
    },
  },
  {
    when: /^(?:vtp mode server|no vtp mode)/u,
    refuse: ({ root }) =>
      !has(root, "vtp version 3") &&
      captures(root, /^vlan (\d+)$/u).some(([id]) => Number(id) > 1005) &&
      "Device mode cannot be VTP Server for VLANS because extended VLAN(s) exist",
  },
  {
    when: /^vtp mode (.)(.*)/u,
    before: ({ say, root }, [first = "", rest = ""]) => {
      const name = first.toUpperCase() + rest;
      if (vtpMode(root) === first + rest) say(`Device mode already VTP ${name} for VLANS.`);
      else {
        removeLines(root, "vtp primary");
        say(`Setting device to VTP ${name} mode for VLANS.`);
      }
    },
  },
  {
    when: /^vtp domain (.*)/u,
    before: ({ say, root, isNew }, [name = ""]) => {
      const present = valueOf(root, "vtp domain") ?? "NULL";
      say(isNew ? `Changing VTP domain name from ${present} to ${name}` : `Domain name already set to ${name}.`);
    },
  },
  { when: /^vtp password (\S+)$/u, after: ({ say }, [word = ""]) => say(`Setting device VTP password to ${word}`) },
  {
    when: /^(no )?vtp pruning/u,
    refuse: ({ root }) => vtpMode(root) !== "server" && "Cannot modify pruning unless in VTP server mode",
    after: ({ say }, [no]) => say(`Pruning switched ${no === undefined ? "on" : "off"}`),
  },
];

export function canCreateVlan(root: Block, id: number): boolean {
  return vlanRefusal(root) === false && fitsDatabase(root, id);
}

/** IOS creates a VLAN when its mode is left. Deletes those that fail, except the `open` ones, and returns the message. */
export function commitVlans(root: Block, open: readonly string[]): string {
  const failed = root.lines.filter(({ failsOnExit, text }) => failsOnExit === true && !open.includes(text));
  if (failed.length === 0) return "";
  root.lines = without(root.lines, failed);
  return `% Failed to create VLANs ${listOf(failed.map(({ text }) => Number(lastWord(text))))}
Extended VLAN(s) not allowed in current VTP mode.
%Failed to commit extended VLAN(s) changes.
`;
}

function fitsDatabase(root: Block, id: number): boolean {
  return id <= 1005 || vtpMode(root) !== "server" || has(root, "vtp version 3");
}

function vlanRefusal(root: Block): string | false {
  const start = "VTP VLAN configuration not allowed when device is";
  if (vtpMode(root) === "client") return `${start} in CLIENT mode.`;
  const isSecondary = vtpMode(root) === "server" && has(root, "vtp version 3") && !has(root, "vtp primary");
  return isSecondary && `${start} not the primary server for vlan database.`;
}
