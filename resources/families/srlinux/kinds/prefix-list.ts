import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type IpVersion, splitPrefix } from "../../../kinds/fields.ts";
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
import { refuseVersionChangeInUse } from "../../../mapping/prefix-list-version.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { ACL } from "../acl-binding.ts";

export const PREFIX_SET = "srl_nokia-routing-policy:routing-policy/prefix-set";

export const prefixListCapability: Capability<PrefixListSpec> = {
  read: ({ root }) => [
    ...root
      .entries(PREFIX_SET)
      .map((set) => checked(prefixListKind, { name: set.key, entries: set.entries("prefix").map(readPrefix) }, [set])),
    ...root
      .entries(`${ACL}/match-list`)
      .filter(({ name }) => name.endsWith("prefix-list"))
      .map((list) =>
        checked(prefixListKind, { name: list.key, entries: list.entries("prefix").map(readPrefix), forPackets: true }, [
          list,
        ]),
      ),
  ],
  ensure(request) {
    const { root, spec, present } = request;
    if (present?.spec !== undefined && present.spec.forPackets !== spec.forPackets)
      root.refuse(
        "InvalidArgument",
        "forPackets",
        `${spec.name} exists as a list for ${spec.forPackets ? "routes" : "packets"}; choose another name`,
      );
    if (spec.forPackets)
      refuseVersionChangeInUse(request, { within: root.at(ACL), definitions: /^match-list$/u, uses: /prefix-list/u });
    const list = spec.forPackets
      ? packetList(root.for("forPackets"), listVersion(spec), spec.name)
      : root.for("name").at(PREFIX_SET, spec.name);
    const set = list.for("name").create().for("entries");
    set.at("prefix").only();
    if (spec.entries.some(({ sequence }) => sequence !== undefined)) root.deviates("entries.sequence");
    const spellings = new Map(set.entries("prefix").map((each) => [rangeKey(readPrefix(each)), each]));
    for (const entry of spec.entries) {
      if (entry.action === "deny")
        set.refuse(
          "UnsupportedField",
          "entries",
          "an SR Linux prefix set cannot deny; reject the prefixes in a policy",
        );
      const { from, to } = lengthRange(entry);
      const range = (entry.ge ?? entry.le) === undefined ? "exact" : `${String(from)}..${String(to)}`;
      (spellings.get(rangeKey(entry)) ?? set.at("prefix", entry.prefix, ...(spec.forPackets ? [] : [range])))
        .create()
        .item();
    }
  },
  delete: ownedNodesOnly,
  notes: { forPackets: "an ACL match list, which policies cannot use", entries: "permit only; sequence is not stored" },
};

function readPrefix({ keys: [text = "", range = "exact"] }: ConfigNode): PrefixEntry {
  const { address, length } = splitPrefix(text);
  const prefix = `${plainAddress(address)}/${String(length)}`;
  const [from = length, to = length] = range === "exact" ? [] : range.split("..").map(Number);
  return { action: "permit", prefix, ...lengthBounds(prefix, from, to) };
}

function rangeKey({ prefix, ge, le }: PrefixEntry): string {
  return [prefix, ge, le].join();
}

export function packetList(root: ConfigNode, version: IpVersion, name: string): ConfigNode {
  return root.at(`${ACL}/match-list/${version}-prefix-list`, name);
}
