/** Lists that a BGP peer or a port uses, of each kind and platform, and texts that replace them. */
import { plannedCommands } from "../../../plan/cli/planned-commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { valueOf } from "../results.ts";
import { cliModel, withSentences } from "./dialects.ts";
import { typedDevice } from "./typed-device.ts";

type Model = Awaited<ReturnType<typeof cliModel>>;

export interface ListKind {
  readonly name: string;
  readonly model: Model;
  /** The words of its block, or those that start each line. */
  readonly list: string;
  readonly isBlock: boolean;
  /** The words before a number. */
  readonly seq: string;
  /** The rest of the configuration. */
  readonly users: string;
  /** A different rule for each number, in the device's spelling. */
  readonly rule: (id: number) => string;
}

export interface Entry {
  readonly seq: number;
  readonly rule: string;
}

export const IOS = await cliModel("cisco-ios-cli");
export const EOS = await cliModel("arista-eos-cli");
export const FRR = await cliModel("frr");

export const XE = "version 17.9\n";
const PEER = "router bgp 64500\n neighbor 192.0.2.2 remote-as 64501\n";
const action = (id: number): string => (id % 4 === 3 ? "deny" : "permit");
const prefix = (id: number): string => `${action(id)} 10.${String(id >> 8)}.${String(id & 255)}.0/24`;
const packets = (id: number): string => `${action(id)} tcp any any eq ${String(20_000 + id)}`;

export function peerWith(match: string, model: Model): string {
  const binding = model === FRR ? " address-family ipv4 unicast\n  " : " ";
  const version = { frr: "frr version 8.4.4\n", "cisco-ios-cli": XE }[model.profile.name] ?? "";
  return `${version}route-map IN permit 10\n match ${match}\n${PEER}${binding}neighbor 192.0.2.2 route-map IN in\n`;
}

function routeList(name: string, model: Model, list: string, match: string, rule: ListKind["rule"]): ListKind {
  return { name, model, list, isBlock: false, seq: "seq ", users: peerWith(match, model), rule };
}

function prefixList(name: string, model: Model): ListKind {
  return routeList(name, model, "ip prefix-list L", "ip address prefix-list L", prefix);
}

function accessList(name: string, model: Model, list: string, users: string): ListKind {
  return { name, model, list, isBlock: true, seq: "", users, rule: packets };
}

export const IOS_PREFIXES = prefixList("an IOS prefix list", IOS);
export const EOS_PREFIXES = { ...prefixList("an EOS prefix list", EOS), isBlock: true };
export const EOS_PREFIX_LINES = prefixList("an EOS prefix list in single lines", EOS);
export const FRR_PREFIXES = prefixList("an FRR prefix list", FRR);
export const IOS_ACL = accessList(
  "an IOS access list",
  IOS,
  "ip access-list extended L",
  `${XE}interface Vlan5\n ip access-group L in\n`,
);
export const EOS_ACL = accessList(
  "an EOS access list",
  EOS,
  "ip access-list L",
  "interface Vlan5\n ip access-group L in\n",
);
export const FRR_LISTS: readonly ListKind[] = [
  FRR_PREFIXES,
  routeList("an FRR access list", FRR, "access-list L", "ip address L", prefix),
  routeList(
    "an FRR AS path list",
    FRR,
    "bgp as-path access-list L",
    "as-path L",
    (id) => `${action(id)} _${String(id)}$`,
  ),
  routeList(
    "an FRR community list",
    FRR,
    "bgp community-list standard L",
    "community L",
    (id) => `${action(id)} 64500:${String(id)}`,
  ),
];

export const LIST_KINDS: readonly ListKind[] = [
  IOS_PREFIXES,
  IOS_ACL,
  { ...accessList("an IOS IPv6 access list", IOS, "ipv6 access-list L", XE), seq: "sequence " },
  EOS_PREFIXES,
  EOS_PREFIX_LINES,
  EOS_ACL,
  ...FRR_LISTS,
];

export function listText({ list, isBlock }: ListKind, lines: readonly string[]): string {
  return (isBlock ? `${list}\n` : "") + lines.map((line) => `${isBlock ? "" : list} ${line}\n`).join("");
}

export function numberedText(kind: ListKind, entries: readonly Entry[]): string {
  return listText(
    kind,
    entries.map(({ seq, rule }) => `${kind.seq}${String(seq)} ${rule}`),
  );
}

/** As filter generators print it. */
export function replacement(kind: ListKind, rules: readonly string[]): string {
  return `no ${kind.list}\n${listText(kind, rules)}`;
}

/** Of a configuration with one list. */
export function entriesIn(config: string): readonly Entry[] {
  const entries = config.matchAll(/(?:^ +(?:sequence )?| seq )(\d+) ((?:permit|deny|remark) .*)$/gmu);
  return Array.from(entries, ([, seq, rule]) => ({ seq: Number(seq), rule })).sort((a, b) => a.seq - b.seq);
}

/** The desired configuration after `edit`, and the plan for it. */
export function planned(model: Model, config: string, edit: (device: ReturnType<typeof typedDevice>) => unknown) {
  const device = typedDevice(model, config);
  edit(device);
  const before = model.read(config);
  const after = applyOperations(before, model.operations(before, model.read(device.text())));
  return { text: device.text(), ...withSentences(valueOf(plannedCommands(before, after))) };
}
