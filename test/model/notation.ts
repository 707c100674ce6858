/** Translates the model's nodes to and from paths, XML, CLI lines and the operations of a plan. */
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import { aclPlace, isAclEntry, ruleAt, sequenceOf } from "./access-list.ts";
import { nodeChanges } from "./holds.ts";
import { entryOn, isEntry, isInList, keyOf, keysOn, orderOn, withNode, withPosition } from "./ordered-list.ts";
import { CLI } from "./reference.ts";
import { networkOf } from "./routes.ts";
import { type Place, type Table, deviceOf, nodeOf } from "./tables.ts";

export const LEAFS = ["a", "b", "c", "n", "v"];
export const LIST_PATH = "/lab:link/filter";

/** On the CLI device, a leaf is the description of this port, and VLAN 100 is the NTP server 192.0.2.100. */
const portOf = (leaf: string): string => `Ethernet${LEAFS.indexOf(leaf)}`;

/** This leaf is the name of VLAN 30 instead. The device is a VTP server, so its running configuration does not show it. */
const VTP_LEAF = "c";
const VTP_PLACE = `${CLI} ${VTP_LEAF}`;
const VTP_PATH = "/tenure-cli:vlan[id='30']/name";

const blockOf = (leaf: string): string => (leaf === VTP_LEAF ? "vlan 30" : `interface ${portOf(leaf)}`);

export function linesFor(leaf: string, value: string): string {
  return `${blockOf(leaf)}\n ${leaf === VTP_LEAF ? "name" : "description"} ${value}`;
}

const ACL_PATH = "/tenure-cli:ip-access-list[kind='extended'][name='EDGE']";

export function entryPath(entry: Place): string {
  if (isAclEntry(entry)) return `${ACL_PATH}/entry[seq='${sequenceOf(entry)}']`;
  return `${LIST_PATH}/rule[name='${keyOf(entry)}']`;
}

export function pathOf(place: Place): string {
  if (place === VTP_PLACE) return VTP_PATH;
  if (isAclEntry(place)) return `${entryPath(place)}/rule`;
  if (deviceOf(place) === CLI) return `/tenure-cli:interface[name='${portOf(nodeOf(place))}']/description`;
  if (isEntry(place)) return `${entryPath(place)}/action`;
  return `/lab:link/${nodeOf(place).replace(/=(\d+)/u, "[.='$1']")}`;
}

export function placeOf(device: string, path: string): Place {
  if (path === VTP_PATH) return VTP_PLACE;
  const sequence = /entry\[seq='(\d+)'\]/u.exec(path)?.[1];
  if (sequence !== undefined) return aclPlace(sequence);
  const key = /rule\[name='(\w)'\]/u.exec(path)?.[1];
  if (key !== undefined) return entryOn(device, key);
  if (path.startsWith(LIST_PATH)) return orderOn(device);
  const port = /'Ethernet(\d)'\]\/description$/u.exec(path)?.[1];
  if (port !== undefined) return `${device} ${LEAFS[Number(port)]}`;
  const vlan = /(\d{3})'\]$/u.exec(path)?.[1];
  return vlan === undefined ? `${device} ${path.replace("/lab:link/", "")}` : `${device} vlan=${vlan}`;
}

/** A service's requirement on a list entry itself, such as its position, belongs to the order. */
export function requirementOf(device: string, path: string): Place {
  return path.startsWith(LIST_PATH) && !path.endsWith("/action") ? orderOn(device) : placeOf(device, path);
}

/** A VLAN's value is its number, and that of an access list's entry is its rule. */
export function valueAt(place: Place, value: string | undefined): string | undefined {
  if (isAclEntry(place)) return value && ruleAt(place, value);
  return value && (place.split("=")[1] ?? value);
}

/** The content of `link` on a device. */
export function contentFor(device: string, nodes: Table<string>): string {
  const own = Object.entries(nodes).filter(([place]) => deviceOf(place) === device && !isInList(place));
  const element = ([place, value]: [Place, string]): string => nodeOf(place).replace(/^(\w+).*/u, `<$1>${value}</$1>`);
  const rules = keysOn(device, nodes).map(
    (key) => `<rule><name>${key}</name><action>${nodes[entryOn(device, key)]}</action></rule>`,
  );
  const filter = rules.length > 0 ? `<filter>${rules.join("")}</filter>` : "";
  return `<serial>${device}</serial>${own.map(element).join("")}${filter}`;
}

export function nodesIn(device: string, xml: string): Table<string> {
  if (device === CLI)
    return nodesInLines(xml.replaceAll(/<(description|name)>/gu, "$1 ").replaceAll(/<\/seq>\s*<rule>/gu, " "));
  let nodes: Table<string> = {};
  for (const [, name, value] of xml.matchAll(/<(\w|vlan)>(\d+)<\/\1>/gu))
    nodes = withNode(nodes, `${device} ${name === "vlan" ? `vlan=${value}` : name}`, value);
  for (const [, key, action = "no action"] of xml.matchAll(/<name>(\w)<\/name>\s*(?:<action>(\d+))?/gu))
    nodes = withNode(nodes, entryOn(device, key!), action);
  return nodes;
}

/** Each port has a line of no service, so that its block is imported. */
export function cliConfig(nodes: Table<string>): string {
  const lines = [`hostname ${CLI}`, "username admin secret 9 $9$first"];
  for (const leaf of LEAFS) {
    const value = nodes[`${CLI} ${leaf}`];
    lines.push(value === undefined ? blockOf(leaf) : linesFor(leaf, value));
    if (leaf !== VTP_LEAF) lines.push(" mtu 9000");
  }
  for (const [place, value] of Object.entries(nodes))
    if (place.startsWith(`${CLI} vlan=`)) lines.push(`ntp server 192.0.2.${value}`);
  return [...lines, ...aclLines(nodes)].join("\n");
}

function aclLines(nodes: Table<string>): string[] {
  const places = Object.keys(nodes).filter(isAclEntry);
  if (places.length === 0) return [];
  const entries = places.map((place) => ` ${sequenceOf(place)} ${nodes[place]}`);
  return ["interface Ethernet9", " ip access-group EDGE in", "ip access-list extended EDGE", ...entries];
}

/** The routes of `routes.ts`, as lines from which the simulator makes its routing table. */
export function routeLines(nodes: Table<string>): string {
  const ports = LEAFS.filter((leaf) => leaf !== VTP_LEAF && `${CLI} ${leaf}` in nodes);
  return ports
    .map((leaf) => `ip route ${networkOf(nodes[`${CLI} ${leaf}`]!)} 255.255.255.0 ${portOf(leaf)}`)
    .join("\n");
}

export function nodesInLines(text: string): Table<string> {
  const nodes: Record<Place, string> = {};
  for (const block of text.split("Ethernet").slice(1)) {
    const value = /description (\d+)/u.exec(block)?.[1];
    if (value !== undefined) nodes[`${CLI} ${LEAFS[Number(block[0])]}`] = value;
  }
  const name = /\bname (\d+)/u.exec(text)?.[1];
  if (name !== undefined) nodes[VTP_PLACE] = name;
  for (const [, vlan] of text.matchAll(/192\.0\.2\.(\d+)/gu)) nodes[`${CLI} vlan=${vlan}`] = vlan!;
  for (const [, sequence, action, condition] of text.matchAll(/(\d+) (permit|deny) +([\w. ]+)/gu))
    nodes[aclPlace(sequence!)] = `${action} ${condition}`;
  return nodes;
}

type Operation = PlanSection["operations"][number];

function valueOf(place: Place, after: unknown): string | undefined {
  const leaf = isAclEntry(place) ? "rule" : isEntry(place) && "action";
  const value = leaf && typeof after === "object" ? (after as Table<unknown>)[leaf] : after;
  return valueAt(place, String(value));
}

function afterOperation(nodes: Table<string>, device: string, operation: Operation): Table<string> {
  const place = placeOf(device, operation.path);
  if (operation.op === "delete") return withNode(nodes, place, undefined);
  const written = operation.op === "move" ? nodes : withNode(nodes, place, valueOf(place, operation.after));
  if (operation.op === "replace" || operation.insert === undefined || isAclEntry(place)) return written;
  const { insert } = operation;
  const anchor = "anchor" in insert ? keyOf(placeOf(device, insert.anchor)) : undefined;
  return withPosition(written, place, insert.where, anchor);
}

/** What the devices have once they have carried out the sections' operations. */
export function afterSections(running: Table<string>, sections: readonly PlanSection[]): Table<string> {
  let nodes = running;
  for (const { name, operations } of sections)
    for (const operation of operations) nodes = afterOperation(nodes, name, operation);
  return nodes;
}

/** The nodes that an operation writes. */
export function placesOf(device: string, { op, path }: Operation): Place[] {
  if (op === "move") return [orderOn(device)];
  return [...new Set([placeOf(device, path), requirementOf(device, path)])];
}

/** See `Plan.changes`. */
export function changesOf(device: string, operation: Operation): string[] {
  const place = placeOf(device, operation.path);
  if (operation.op === "move") return [`${place} move`];
  const value = operation.op === "delete" ? undefined : valueOf(place, operation.after);
  return nodeChanges(place, value, operation.op === "create");
}
