/**
 * Settings that IOS keeps outside the running configuration, where a rollback does not reach them.
 * Sources: "Configuring VLANs", Normal-Range VLAN Configuration Guidelines; SNMP Support Command Reference, snmp-server user.
 */
import { type Block, valueOf } from "./config-lines.ts";
import type { Platform } from "./releases.ts";

export function vtpMode(root: Block): string {
  return valueOf(root, "vtp mode") ?? "server";
}

/** `vtp` is the configuration whose VTP settings apply. */
export function unlistedLines(root: Block, platform: Platform, vtp = root): Block[] {
  if (platform === "eos") return [];
  const usesDatabase = ["server", "client"].includes(vtpMode(vtp));
  const lastVlan = valueOf(vtp, "vtp version") === "3" ? 4094 : 1005;
  return root.lines.filter(({ text }) => {
    // Only a model that prints this default stores it.
    if (text === "vtp version 1") return false;
    if (/^(?:snmp-server user \S+ \S+ v3|vtp (?:password|version|pruning))/u.test(text)) return true;
    return usesDatabase && (text.startsWith("vtp ") || Number(/^vlan (\d+)$/u.exec(text)?.[1]) <= lastVlan);
  });
}
