import type { Capability, ResourceRequest } from "../../../family.ts";
import { type PrefixListSpec, lengthBounds, lengthRange, listVersion, prefixListKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";

export const SETS = "ietf-routing-policy:routing-policy/defined-sets/prefix-sets/prefix-set";
const PREFIXES = "prefixes/prefix-list";

export const prefixListCapability: Capability<PrefixListSpec> = {
  read({ root }) {
    const sets = root.entries(SETS);
    return sets.map((set) => {
      const entries = set.entries(PREFIXES).map(({ keys: [prefix = "", from, to] }) => ({
        action: "permit" as const,
        prefix,
        ...lengthBounds(prefix, Number(from), Number(to)),
      }));
      const hasTwin = sets.some((other) => other !== set && other.key === set.key);
      return checked(
        prefixListKind,
        { name: set.key, entries },
        [set],
        hasTwin ? "it has both IP versions" : undefined,
      );
    });
  },
  ensure(request) {
    const { root, spec } = request;
    const set = prefixSet(request).for("entries").only();
    for (const twin of root.entries(SETS)) if (twin.key === spec.name && twin.keys[1] !== set.keys[1]) twin.remove();
    for (const entry of spec.entries) {
      if (entry.action === "deny" || entry.sequence !== undefined)
        root.refuse(
          "UnsupportedField",
          "entries",
          "an IETF prefix set has no deny entries or sequence numbers; reject prefixes in a RoutingPolicy",
        );
      const { from, to } = lengthRange(entry);
      set.at(PREFIXES, entry.prefix, from, to).create().item();
    }
  },
  lacks: { forPackets: "ACLs of this family take no prefix list" },
  delete: (request) => [prefixSet(request)],
  notes: { entries: "permit only, without sequence" },
};

function prefixSet({ root, spec }: ResourceRequest<PrefixListSpec>): ConfigNode {
  return root.at(SETS, spec.name, listVersion(spec));
}
