/** A server is one line, whose text is its key: `ntp server vrf MGMT 192.0.2.1 key 1 prefer`. An edit replaces the line. */
import { grouped } from "../../../../model/grouped.ts";
import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import type { NtpSpec } from "../../../kinds/system.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { replacedServer } from "../../../mapping/log-severity.ts";
import { MIXED_SOURCES, unreadServer } from "../../../mapping/servers.ts";
import { unreadFields } from "../../../mapping/unread-fields.ts";
import { clause, words } from "../../../mapping/line-words.ts";
import { type Platform, hasOldEosSyntax, refuseUnmatched, unmatchedLines, unmatchedReason } from "../lines.ts";
import { requireServerVrf, sourceAddressOf, sourceInterface, spelledHost } from "../servers.ts";

type Request = ResourceRequest<NtpSpec>;

const SERVERS = "ntp-server";
const SERVER_TEXT = /^((?:vrf (\S+) )?(?:ip |ipv6 )?(\S+))(.*)$/u;
const PREFER = / prefer(?= |$)/u;
const OWN_SOURCE = / (source|local-interface|source-address) (\S+)/u;
const OTHER_SOURCE = /^ntp (?:source|local-interface) /u;
/** Matches where the device prints `prefer` among the options. */
const PREFER_POSITION = { ios: /(?= (?:source|version) |$)/u, eos: /^/u } as const;

interface Server {
  readonly node: ConfigNode;
  readonly address: string;
  readonly vrf: string | undefined;
  /** The text up to the address. */
  readonly head: string;
  /** The rest, with a space before each word. */
  readonly options: string;
}

export function ntpCapability(platform: Platform): Capability<NtpSpec> {
  return {
    read({ root }) {
      const byVrf = grouped(serversOf(root), ({ vrf }) => vrf ?? "");
      return [
        ...[...byVrf].map(([vrf, servers]) => readNtp(root, vrf || undefined, servers, platform)),
        ...otherServers(root),
      ];
    },
    ensure(request) {
      requireServerVrf(request, platform);
      ensureNtp(request, platform);
    },
    exclusive({ root, spec }) {
      root.exclusive([SERVERS], { leaf: "server", after: "vrf", values: [spec.vrf ?? ""] });
    },
    delete: ownedNodesOnly,
    notes: { sourceAddress: "as its interface; for all VRFs" },
  };
}

function serverOf(node: ConfigNode, text = node.key): Server {
  const [, head = "", vrf, host = "", options = ""] = SERVER_TEXT.exec(text) ?? [];
  return { node, address: plainAddress(host), vrf: vrf === "default" ? undefined : vrf, head, options };
}

function serversOf(root: ConfigNode): Server[] {
  return root.entries(SERVERS).map((node) => serverOf(node));
}

function otherServers(root: ConfigNode): Unread[] {
  const peers = root.entries("ntp-peer").map((node) => serverOf(node));
  const unmatched = unmatchedLines(root, /^s?ntp (?:server|peer) /u).map((line) =>
    serverOf(line, line.key.replace(/^\S+ \S+ /u, "")),
  );
  return [
    ...peers.map(({ node, address, vrf }) => unreadServer(node, address, vrf, "it is a peer")),
    ...unmatched.map(({ node, address, vrf }) =>
      unreadServer(node, address, vrf, `the profile has no pattern for "${node.key}"`),
    ),
  ];
}

/** EOS 4.23 renamed `ntp source` to `ntp local-interface`. */
function sourceLeaf(root: ConfigNode, platform: Platform): ConfigNode {
  const isRenamed = root.exists("ntp-local-interface") || (!root.exists("ntp-source") && !hasOldEosSyntax(root));
  return root.for("sourceAddress").at(platform === "eos" && isRenamed ? "ntp-local-interface" : "ntp-source");
}

/** The source interface of the servers that name none. On EOS, its line names the VRF. */
function commonSource(root: ConfigNode, vrf: string | undefined, platform: Platform): string | undefined {
  const [, ownVrf, name] = /^(?:vrf (\S+) )?(\S+)$/u.exec(sourceLeaf(root, platform).value("") ?? "") ?? [];
  return platform === "ios" || ownVrf === vrf ? name : undefined;
}

function readNtp(
  root: ConfigNode,
  vrf: string | undefined,
  all: readonly Server[],
  platform: Platform,
): Found<NtpSpec> | Unread {
  const nodes = all.map(({ node }) => node);
  const servers = all.map(({ address, options }) => ({ address, prefer: PREFER.test(options) }));
  if (grouped(servers, ({ address }) => address).size < servers.length)
    return unreadServer(nodes[0] ?? root, "", vrf, "a server has two lines");
  const sources = all.map(({ options }) => OWN_SOURCE.exec(options)?.[2] ?? commonSource(root, vrf, platform));
  const source = common(sources);
  const isAddress = all.every(({ options }) => options.includes(" source-address "));
  const unmatched = unmatchedReason(root, OTHER_SOURCE);
  const known = isAddress ? source && plainAddress(source) : sourceAddressOf(root, source, servers);
  const sourceAddress = unmatched === undefined ? known : undefined;
  const options = all.map((each) => each.options.replace(PREFER, "").trim()).find(Boolean);
  return {
    spec: { servers, vrf, sourceAddress },
    nodes,
    unportable: options && `no field has the option "${options}" of a server`,
    ...unreadFields({ sourceAddress: unmatched ?? (known === undefined && sources.some(Boolean) && MIXED_SOURCES) }),
  };
}

function ensureNtp(request: Request, platform: Platform): void {
  const { root, spec, present } = request;
  // The put may hide a line that it replaces.
  const before = [...(present?.nodes ?? []).map((node) => serverOf(node)), ...serversOf(root)].filter(
    ({ vrf }) => vrf === spec.vrf,
  );
  const source = wantedSource(request, before, platform);
  const lines = spec.servers.map((server) => setServer(request, { server, before, source }, platform));
  if (source !== undefined && lines.some((line) => !OWN_SOURCE.test(line))) setCommonSource(request, source, platform);
  warnOfOwnSources(request, before);
  const other = serversOf(root).find(({ vrf }) => vrf !== spec.vrf);
  if (platform === "eos" && other !== undefined && before.length === 0)
    root.warn("vrf", `EOS may refuse servers in several VRFs, and ${other.address} is in another one`);
}

/** An interface, unless each listed server has the address itself as its `source-address`. */
function wantedSource(request: Request, before: readonly Server[], platform: Platform): string | undefined {
  const { root, spec } = request;
  const listed = spec.servers.map((server) => before.find(({ address }) => address === server.address));
  const own = common(listed.map((server) => OWN_SOURCE.exec(server?.options ?? "")?.[2]));
  if (own !== undefined && plainAddress(own) === spec.sourceAddress) return own;
  return sourceInterface(request, own ?? commonSource(root, spec.vrf, platform), platform);
}

function warnOfOwnSources({ root, spec, present, dropped }: Request, before: readonly Server[]): void {
  if (spec.sourceAddress === undefined || spec.sourceAddress === present?.spec?.sourceAddress) return;
  const known = new Set([...spec.servers.map(({ address }) => address), ...dropped("servers")]);
  const other = before.find(({ address, options }) => !known.has(address) && OWN_SOURCE.test(options));
  if (other !== undefined) root.deviates("sourceAddress", `server ${other.address} keeps its own source`);
}

interface ServerEdit {
  readonly server: NtpSpec["servers"][number];
  readonly before: readonly Server[];
  /** The source of the document. */
  readonly source: string | undefined;
}

/** Gives the text of the line. It keeps the other options of the server, or of the one that it replaces. */
function setServer(request: Request, { server, before, source }: ServerEdit, platform: Platform): string {
  const { root, spec, previous } = request;
  const old = before.find(({ address }) => address === server.address);
  const model = old ?? before.find(({ address }) => address === replacedServer(request));
  const statedPrefer = previous?.servers.find(({ address }) => address === model?.address)?.prefer !== undefined;
  let options = withPrefer(model?.options ?? "", server.prefer ?? (statedPrefer ? false : undefined), platform);
  if (source !== undefined) options = withSource(options, source);
  else if (spec.sourceAddress === undefined && previous?.sourceAddress !== undefined)
    options = options.replace(OWN_SOURCE, "");
  const text = (old?.head ?? words(clause("vrf", spec.vrf), spelledHost(server.address, platform))) + options;
  root.for("servers").at(SERVERS, text).create().item();
  if (old !== undefined && old.node.key !== text) old.node.sameIn(root).for("servers").item().remove();
  return text;
}

function withPrefer(options: string, prefer: boolean | undefined, platform: Platform): string {
  if (prefer === undefined || prefer === PREFER.test(options)) return options;
  return prefer ? options.replace(PREFER_POSITION[platform], " prefer") : options.replace(PREFER, "");
}

/** Changes a source that the server already has. */
function withSource(options: string, source: string): string {
  const [own, keyword = "", present] = OWN_SOURCE.exec(options) ?? [];
  if (own === undefined || present === source) return options;
  return options.replace(own, keyword === "source-address" ? "" : ` ${keyword} ${source}`);
}

function setCommonSource({ root, spec }: Request, source: string, platform: Platform): void {
  const isNew = commonSource(root, spec.vrf, platform) !== source;
  refuseUnmatched(root, OTHER_SOURCE, "sourceAddress");
  sourceLeaf(root, platform).set("", words(platform === "eos" && clause("vrf", spec.vrf), source));
  if (isNew && serversOf(root).some(({ vrf }) => vrf !== spec.vrf))
    root.warn("sourceAddress", "the device has one NTP source, so this also changes it for the servers of other VRFs");
}
