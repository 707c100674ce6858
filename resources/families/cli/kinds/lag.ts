import { grouped } from "../../../../model/grouped.ts";
import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { splitName } from "../../../kinds/interface.ts";
import type { LagSpec } from "../../../kinds/lag.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { unreadFields } from "../../../mapping/unread-fields.ts";
import { hasAddresses } from "../addresses.ts";
import { words } from "../../../mapping/line-words.ts";
import { type Platform, refuseUnmatched, setUnlessDefault, unmatchedLines, unmatchedReason } from "../lines.ts";
import { BUNDLE_TYPES, allPorts, bundleOf, portNamed, vrfOf } from "../ports.ts";
import { sharedLines } from "../switchport.ts";

type Request = ResourceRequest<LagSpec>;

const GROUP = "channel-group";
const MIN_LINKS = "port-channel-min-links";
const OTHER_MIN_LINKS = /^(?:lacp min-bundle|port-channel min-links) /u;
const MODES = { active: "active", passive: "passive", off: "on" } as const;

export function lagCapability(platform: Platform): Capability<LagSpec> {
  return {
    read({ root }) {
      const members = grouped(allPorts(root), (port) => bundleOf(port, platform) ?? "");
      const lags = [...members].flatMap(([name, ports]) => (name ? readLag(root.at("interface", name), ports) : []));
      return [...lags, ...otherMembers(root)];
    },
    ensure(request) {
      const { root, spec } = request;
      const type = BUNDLE_TYPES[platform];
      if (new RegExp(`^${type}[1-9]\\d*$`, "u").test(spec.name)) ensureLag(request, platform);
      else root.refuse("InvalidArgument", "name", `expected a name such as ${type}1`);
    },
    delete: ownedNodesOnly,
    notes: { minLinks: "port-channel min-links" },
  };
}

/** From `1 mode active link 2`. IOS routers print a static member without its mode. */
function membership(port: ConfigNode): { readonly mode: string; readonly options: string } {
  const [, mode = MODES.off, options = ""] = /^\d+(?: mode (\S+))? ?(.*)$/u.exec(port.value(GROUP) ?? "") ?? [];
  return { mode, options };
}

function readLag(lag: ConfigNode, members: readonly ConfigNode[]): Found<LagSpec> | Unread {
  const name = lag.key;
  const nodes = [lag, ...members.map((port) => port.at(GROUP))];
  const lines = members.map(membership);
  const modes = lines.map(({ mode }) => (["active", "passive", "off"] as const).find((each) => MODES[each] === mode));
  if (modes.includes(undefined)) return { name, nodes, reason: "it is neither static nor uses LACP" };
  const lacp = common(modes);
  const unreadLinks = unmatchedReason(lag, OTHER_MIN_LINKS);
  const minLinks = unreadLinks === undefined ? (lag.number(MIN_LINKS) ?? 1) : undefined;
  const isPlain = lacp !== undefined && lines.every(({ options }) => options === "");
  return {
    spec: { name, members: members.map(({ key }) => key), lacp, minLinks },
    nodes,
    unportable: isPlain ? undefined : "its members have different modes, or options that no field has",
    ...unreadFields({ lacp: lacp === undefined && "its members have different modes", minLinks: unreadLinks }),
  };
}

function otherMembers(root: ConfigNode): Unread[] {
  return allPorts(root).flatMap((port) =>
    unmatchedLines(port, /^channel-group /u).map((line) => ({
      name: port.key,
      nodes: [line],
      reason: `the profile has no pattern for "${line.key}"`,
    })),
  );
}

function ensureLag(request: Request, platform: Platform): void {
  const { root, spec, previous, present } = request;
  const lag = root.for("name").at("interface", spec.name).share();
  const members = allPorts(root).filter((port) => bundleOf(port, platform) === spec.name);
  const usualMode = members[0] ? membership(members[0]).mode : MODES[present?.spec?.lacp ?? "active"];
  const lineOf = (port: ConfigNode): string => {
    const own = bundleOf(port, platform) === spec.name ? membership(port) : undefined;
    const mode = spec.lacp === undefined ? (own?.mode ?? usualMode) : MODES[spec.lacp];
    if (own?.mode === mode) return port.value(GROUP) ?? "";
    return words(spec.name.slice(BUNDLE_TYPES[platform].length), "mode", mode, own?.options);
  };
  for (const name of spec.members) {
    const port = portNamed(root, name, "members", platform)?.share();
    if (port === undefined) continue;
    if (bundleOf(port, platform) !== spec.name)
      port.carryFor(previous?.members.includes(name) === true, () => {
        admit(root, lag, port, platform);
      });
    port.item(GROUP).set(GROUP, lineOf(port));
  }
  // The members of a port-channel cannot mix LACP with static bundling.
  const named = [...spec.members, ...request.dropped("members")];
  for (const port of spec.lacp === undefined ? [] : members)
    if (!named.includes(port.key)) port.for("lacp").share(GROUP, lineOf(port));
  if (spec.minLinks !== undefined) refuseUnmatched(lag, OTHER_MIN_LINKS, "minLinks");
  setUnlessDefault(lag.for("minLinks").at(MIN_LINKS), spec.minLinks, 1);
}

/** IOS suspends a member whose switchport settings differ from those of the port-channel. EOS ignores them. */
function admit(root: ConfigNode, lag: ConfigNode, port: ConfigNode, platform: Platform): void {
  const refuse = (problem: string): void => {
    root.refuse("InvalidArgument", "members", `${port.key} has ${problem}`);
  };
  if (hasAddresses(port) || vrfOf(port, platform) !== undefined)
    refuse("addresses or a VRF, which a member cannot have; delete them first");
  else if (allPorts(root).some(({ key }) => key !== port.key && splitName(key).port === port.key))
    refuse("subinterfaces, which a member cannot have; delete them first");
  else if (platform === "eos" || !lag.exists()) return;
  else if (sharedLines(port).length === 0) for (const line of sharedLines(lag)) carryLine(line, port);
  else if (sharedLines(port).map(settingText).join() !== sharedLines(lag).map(settingText).join())
    refuse(`other switchport settings than ${lag.key}; give both the same in an Interface, or delete the port's`);
}

function settingText(line: ConfigNode): string {
  return words(line.name, line.value(""), ...line.values("id").sort());
}

function carryLine(line: ConfigNode, port: ConfigNode): void {
  const value = line.value("");
  port.carry(line.name, value === "" || value);
  for (const id of line.values("id")) port.carry(`${line.name}/id`, id);
}
