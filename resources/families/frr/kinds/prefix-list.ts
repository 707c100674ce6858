import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { plainPrefix } from "../../../kinds/notation.ts";
import {
  type PrefixEntry,
  type PrefixListSpec,
  lengthBounds,
  lengthRange,
  listVersion,
  prefixListKind,
} from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { numberEntries } from "../../../mapping/entry-places.ts";
import { refuseVersionChangeInUse } from "../../../mapping/prefix-list-version.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { clause, words } from "../../../mapping/line-words.ts";
import { rulesOf, shownEntries } from "../lines.ts";

const LISTS = { ipv4: "ip-prefix-list", ipv6: "ipv6-prefix-list" } as const;
const ANY = { ipv4: "0.0.0.0/0 le 32", ipv6: "::/0 le 128" } as const;
const RULE = /^(permit|deny) (\S+\/\d+)(?: ge (\d+))?(?: le (\d+))?$/u;
const DEFINITIONS = /^ip(?:v6)?-prefix-list$/u;
const USES = /prefix|(?:accept|distribute|filter|group)[- ]list|neighbor-filter|boundary/u;

export function prefixListNamed(root: ConfigNode, version: IpVersion, name: string): ConfigNode {
  return root.at(LISTS[version], name);
}

/** The IP versions that have entries in a list of this name. */
export function listVersions(root: ConfigNode, name: string): IpVersion[] {
  return IP_VERSIONS.filter((version) => rulesOf(prefixListNamed(root, version, name)).length > 0);
}

export const prefixListCapability: Capability<PrefixListSpec> = {
  read: ({ root, names }) =>
    IP_VERSIONS.flatMap((version) =>
      shownEntries(root, LISTS[version])
        .filter(({ key }) => names?.has(key) !== false)
        .map((list) => readList(list, version)),
    ),
  ensure(request) {
    const { root, spec, present } = request;
    const version = listVersion(spec);
    refuseNamesake(request);
    refuseVersionChangeInUse(request, { within: root, definitions: DEFINITIONS, uses: USES });
    const list = prefixListNamed(root.for("name"), version, spec.name).create().for("entries");
    const earlier = present?.nodes?.find(({ text }) => text === list.text) ?? list;
    const { places, refusal } = numberEntries<PrefixEntry>(entriesIn(earlier, version), spec.entries);
    if (refusal !== undefined) root.refuse("InvalidArgument", "entries", refusal);
    list.at("seq").only();
    for (const { entry, key } of places) {
      const node = list.at("seq", key).create().item();
      const spelling = node.exists() ? node : earlier.at("seq", key);
      const rule = spelling.spelled("rule", ruleText(entry), (text) => readRule(text, version));
      node.set("rule", rule);
    }
  },
  exclusive({ root, spec }) {
    prefixListNamed(root, listVersion(spec), spec.name).exclusive(["seq"]);
  },
  delete: ownedNodesOnly,
  lacks: { forPackets: "FRR filters no packets" },
};

/** The kind knows a list by its name alone, so a new document would replace the list of the other IP version. */
function refuseNamesake({ root, spec, previous, present }: ResourceRequest<PrefixListSpec>): void {
  const other = present?.spec && listVersion(present.spec);
  if (other === undefined || other === listVersion(spec) || previous !== undefined) return;
  root.refuse(
    "InvalidArgument",
    "name",
    `the router has an ${other} prefix list named ${spec.name}; choose another name`,
  );
}

function ruleText({ action, prefix, ge, le }: PrefixEntry): string {
  return words(action, prefix, clause("ge", ge), clause("le", le));
}

function readRule(text: string, version: IpVersion): PrefixEntry | undefined {
  const [, action, network, ge, le] = RULE.exec(text.replace(/ any$/u, ` ${ANY[version]}`)) ?? [];
  if (network === undefined) return undefined;
  const prefix = plainPrefix(network);
  // FRR takes a bound of 0 for none.
  const { from, to } = lengthRange({ prefix, ge: Number(ge) || undefined, le: Number(le) || undefined });
  return { action: action === "deny" ? "deny" : "permit", prefix, ...lengthBounds(prefix, from, to) };
}

function entriesIn(list: ConfigNode, version: IpVersion): PrefixEntry[] {
  return rulesOf(list).flatMap((node) => {
    const entry = readRule(node.value("rule") ?? "", version);
    return entry === undefined ? [] : { sequence: Number(node.key), ...entry };
  });
}

function readList(list: ConfigNode, version: IpVersion): Found<PrefixListSpec> | Unread {
  const entries = entriesIn(list, version);
  const unread = (reason: string): Unread => ({ name: list.key, nodes: [list], reason });
  if (entries.length < rulesOf(list).length) return unread("an entry has an unknown form");
  if (entries.length === 0) return unread("it has no entries");
  return checked(prefixListKind, { name: list.key, entries }, [list]);
}
