import type { Capability, ResourceRequest } from "../../../family.ts";
import { splitPrefix } from "../../../kinds/fields.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import {
  type PrefixEntry,
  type PrefixListSpec,
  lengthBounds,
  lengthRange,
  listVersion,
  prefixListKind,
} from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, unknownSetting } from "../../../mapping/whole-objects.ts";
import { ownedEntry } from "../entries.ts";

export const PREFIX_SETS = "openconfig-routing-policy:routing-policy/defined-sets/prefix-sets/prefix-set";

export const prefixListCapability: Capability<PrefixListSpec> = {
  read: ({ root }) =>
    root.entries(PREFIX_SETS).map((set) => {
      const entries = set.entries("prefixes/prefix");
      const [unknown] = entries.flatMap(
        (each) => unknownSetting(each, ["config/ip-prefix", "config/masklength-range"]) ?? [],
      );
      const spec = { name: set.key, entries: entries.map(readEntry) };
      return checked(prefixListKind, spec, [set], unknown && `an entry has ${unknown}`);
    }),
  ensure(request) {
    const { root, spec, existing } = request;
    const set = prefixSet(request).for("entries");
    const mode = listVersion(spec).toUpperCase();
    const present = set.value("config/mode");
    if (set.supports("config/mode") && (existing === undefined || present !== undefined))
      set.set("config/mode", present === "MIXED" ? present : mode);
    const keys = new Map(
      set
        .at("prefixes")
        .only()
        .entries("prefix")
        .map((each) => [meaning(readEntry(each)), each.keys]),
    );
    for (const entry of spec.entries) {
      if (entry.action === "deny" || entry.sequence !== undefined)
        root.refuse(
          "UnsupportedField",
          "entries",
          "an OpenConfig prefix set has no deny entries or sequence numbers; reject prefixes in a RoutingPolicy",
        );
      const [prefix = entry.prefix, range = rangeText(entry)] = keys.get(meaning(entry)) ?? [];
      ownedEntry(set, "prefixes/prefix", { "ip-prefix": prefix, "masklength-range": range }).item();
    }
  },
  lacks: { forPackets: "ACLs of this family take no prefix list" },
  delete: (request) => [prefixSet(request)],
  notes: { entries: "permit only, without sequence" },
};

function prefixSet({ root, spec }: ResourceRequest<PrefixListSpec>): ConfigNode {
  return ownedEntry(root, PREFIX_SETS, { name: spec.name });
}

function readEntry({ keys: [text = "", range = ""] }: ConfigNode): PrefixEntry {
  const { address, length } = splitPrefix(text);
  const prefix = `${plainAddress(address)}/${String(length)}`;
  const [from = length, to = length] = range === "exact" ? [] : range.split("..").map(Number);
  return { action: "permit", prefix, ...lengthBounds(prefix, from, to) };
}

function rangeText(entry: PrefixEntry): string {
  const { from, to } = lengthRange(entry);
  return to === splitPrefix(entry.prefix).length ? "exact" : `${String(from)}..${String(to)}`;
}

function meaning(entry: PrefixEntry): string {
  return JSON.stringify([entry.prefix, lengthRange(entry)]);
}
