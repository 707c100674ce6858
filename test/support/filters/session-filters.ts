/** The filters of each unicast BGP session of a configuration text, with those of its peer group. */
import { isIP } from "node:net";
import { familyOf } from "./addresses.ts";

const KINDS = {
  "route-map": "route map",
  "prefix-list": "prefix list",
  "filter-list": "as-path list",
  "distribute-list": "access list",
};
const BINDING = new RegExp(`^(${Object.keys(KINDS).join("|")}) (\\S+) (in|out)$`, "u");

/** The `neighbor` lines. Those outside an address family have no `family`. */
function neighborLines(lines) {
  const found = [];
  let scope;
  for (const line of lines) {
    const text = line.trim();
    const [, no, peer, setting] = /^(no )?neighbor (\S+) (.+)$/u.exec(text) ?? [];
    const vrf = /\bvrf (\S+)$/u.exec(text)?.[1];
    if (text.startsWith("router ")) scope = text.startsWith("router bgp ") ? { vrf, outerVrf: vrf } : undefined;
    else if (scope === undefined) continue;
    else if (text.startsWith("vrf ")) scope = { vrf, outerVrf: vrf };
    else if (text.startsWith("address-family "))
      scope = {
        ...scope,
        vrf: vrf ?? scope.outerVrf,
        family: text.replaceAll(/^address-family | unicast| vrf \S+/gu, ""),
      };
    else if (text === "exit-address-family") scope = { vrf: scope.outerVrf, outerVrf: scope.outerVrf };
    else if (peer !== undefined) found.push({ ...scope, peer, setting: `${no ?? ""}${setting}` });
  }
  return found;
}

function chainOf(platform, lines, family, direction) {
  const isInFamily = (line) => (line.family ?? (platform === "eos" ? family : "ipv4")) === family;
  const bindings = lines.filter(isInFamily).map(({ setting }) => BINDING.exec(setting));
  const names = new Map(
    bindings.filter((each) => each?.[3] === direction).map(([, word, name]) => [KINDS[word], name]),
  );
  return [...names].map(([kind, name]) => ({ kind, name, family: /prefix|access/u.test(kind) ? family : "ipv4" }));
}

function isActive(lines, family, isByDefault) {
  const last = lines.findLast((line) => (line.family ?? "ipv4") === family && /^(?:no )?activate$/u.test(line.setting));
  return last === undefined ? isByDefault && family === "ipv4" : last.setting === "activate";
}

/** Only active peers with an address, in the family of that address. Peers with templates are left out. */
export function sessionFilters({ platform, lines }) {
  const all = neighborLines(lines);
  const isActiveByDefault = !lines.some((line) => line.includes("no bgp default ipv4-unicast"));
  const hasDefault = lines.some((line) => /missing-policy .*deny|safe-ebgp-policy/u.test(line));
  const peers = Map.groupBy(
    all.filter(({ peer }) => isIP(peer) !== 0),
    ({ peer, vrf }) => `${peer} ${vrf}`,
  );
  return [...peers.values()].flatMap((own) => {
    const [{ peer, vrf }] = own;
    const group = own.map(({ setting }) => /peer[- ]group (\S+)$/u.exec(setting)?.[1]).find(Boolean);
    const inherited = all.filter(
      (line) => line.peer === group && (line.vrf === vrf || (platform === "eos" && !line.vrf)),
    );
    if ([...inherited, ...own].some(({ setting }) => /^(?:inherit|shutdown)/u.test(setting))) return [];
    if (!own.some(({ setting }) => /^(?:remote-as|peer[- ]group) /u.test(setting))) return [];
    const family = familyOf(peer);
    if (!isActive([...inherited, ...own], family, isActiveByDefault)) return [];
    return ["in", "out"].map((direction) => {
      const chain = chainOf(platform, [...inherited, ...own], family, direction);
      const hasMap = chain.some(({ kind }) => kind === "route map");
      return { peer, vrf, family, direction, chain, mayBeClosed: hasDefault && !hasMap };
    });
  });
}
