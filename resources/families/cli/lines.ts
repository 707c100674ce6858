/** What all kinds need to read and write the lines of a dialect. */
import type { ConfigNode } from "../../mapping/config-node.ts";

export type Platform = "ios" | "eos";

/** The lines of a block that match no pattern of the profile. The key of each is its text, up to any secret. */
export function unmatchedLines(block: ConfigNode, start: RegExp): ConfigNode[] {
  return block.entries("line").filter(({ key }) => start.test(key));
}

/** Why a field is unread, if the block has such a line. */
export function unmatchedReason(block: ConfigNode, start: RegExp): string | undefined {
  const [line] = unmatchedLines(block, start);
  return line && `the profile has no pattern for "${line.key}"`;
}

/** The device would replace such a line without the plan knowing. */
export function refuseUnmatched(block: ConfigNode, start: RegExp, field: string): void {
  const reason = unmatchedReason(block, start);
  if (reason !== undefined) block.refuse("InvalidArgument", field, `${reason}; delete that line first`);
}

/** A device does not show a default, so the line must be absent. One that it does show stays. */
export function setUnlessDefault(
  leaf: ConfigNode,
  value: string | number | undefined,
  hidden: string | number | undefined,
): void {
  if (value === undefined) return;
  if (value !== hidden || leaf.equals(value)) leaf.set("", value);
  else leaf.remove();
}

/** EOS 4.23 renamed many commands. A configuration does not name its release, so its lines decide. */
export function hasOldEosSyntax(root: ConfigNode): boolean {
  return root.entries("vrf-definition").length > 0 || root.exists("ip-domain-name");
}
