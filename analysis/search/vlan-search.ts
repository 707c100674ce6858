/** What a search for `vlan 20` finds besides its text: lists that contain the VLAN, and the ports that carry it. */
import { grouped } from "../../model/grouped.ts";
import { isInSubtree } from "../../model/path.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { type InterfaceSpec, type Switchport, switchportText } from "../../resources/kinds/interface.ts";
import { parseVlans } from "../../resources/kinds/notation.ts";
import { routedVlan } from "../../resources/references/kind-uses.ts";
import type { Answer, Gap, QueryNode } from "../query/subject.ts";
import type { FoundNode } from "./node-search.ts";
import type { Hit } from "./text-matcher.ts";

interface Matches {
  readonly found: readonly FoundNode[];
  readonly gaps: readonly Gap[];
}

export interface VlanPorts {
  readonly ports: readonly Port[];
  readonly gaps: readonly Gap[];
}

interface Port {
  readonly text: string;
  readonly subtrees: readonly string[];
}

const NAMES: Hit = { match: "text", rank: 1 };
const CONTAINS: Hit = { match: "covers", rank: 2 };

/** `allowed vlan 10,20-30`, `trunk-vlans 10..30`, `vlan members [ 10 20 ]`, `vlan-id-list 10-30`, `source vlan 10 , 20 - 29`. */
const LISTS =
  /\bvlans?(?:-ids?)?(?:-list|-range)?(?: (?:add|members|vlans))* (?:\[ ([^\]]*) \]|(\d+(?: ?(?:,|-|\.\.) ?\d+)*)(?!\S))/giu;

export function searchedVlan(text: string): number | undefined {
  const [, id = ""] = /^vlan +(\d+)$/iu.exec(text) ?? [];
  return parseVlans(id)?.[0];
}

export function vlanInLine(line: string, vlan: number): Hit | undefined {
  for (const [, words, list = ""] of line.replaceAll('"', "").matchAll(LISTS)) {
    const ids = (words?.split(" ") ?? [list]).flatMap((each) => parseVlans(each) ?? []);
    if (ids.includes(vlan)) return ids.length === 1 ? NAMES : CONTAINS;
  }
  return undefined;
}

/** From the answer to a query of the kind Interface. */
export function vlanPorts({ nodes, gaps, unreadFields }: Answer, vlan: number): VlanPorts {
  const ports = nodes.flatMap((node): readonly Port[] => {
    const text = membership(specOf(node), vlan);
    return text === undefined ? [] : [{ text, subtrees: node.subtrees }];
  });
  const causes = [
    ...gaps
      .filter(({ reason }) => reason === "not-in-model" || reason === "not-evaluated")
      .map(({ message }) => message),
    ...[unreadFields?.["switchport"] ?? []].flat(),
    ...unreadPorts(nodes),
  ];
  const message = (cause: string): string => `more ports may carry VLAN ${String(vlan)}: ${cause}`;
  return { ports, gaps: causes.map((cause) => ({ reason: "not-evaluated", message: message(cause) })) };
}

/** Adds the ports that have no matching line. */
export function withPorts({ found, gaps }: Matches, known: VlanPorts | undefined): Matches {
  if (known === undefined) return { found, gaps };
  const rows = known.ports.flatMap(({ text, subtrees }): readonly FoundNode[] => {
    const [own] = subtrees;
    if (own === undefined || found.some(({ path }) => isInSubtree(path, own))) return [];
    return [{ ...CONTAINS, text, path: own }];
  });
  return { found: [...found, ...rows], gaps: [...gaps, ...known.gaps] };
}

/** One sentence for each reason. */
function unreadPorts(nodes: readonly QueryNode[]): readonly string[] {
  const byReason = grouped(nodes, ({ unreadFields }) => unreadFields?.["switchport"] ?? unreadFields?.["vlan"] ?? "");
  return [...byReason]
    .filter(([reason]) => reason !== "")
    .map(([reason, same]) => `${namesText(same.map((node) => specOf(node).name))} (${reason})`);
}

function membership(spec: InterfaceSpec, vlan: number): string | undefined {
  const { switchport } = spec;
  if (switchport === undefined)
    return Number(spec.vlan ?? routedVlan(spec)) === vlan ? `routed in VLAN ${String(vlan)}` : undefined;
  return carries(switchport, vlan) ? switchportText(switchport) : undefined;
}

/** VLAN 1 is the native VLAN of every trunk that names none, but the trunk carries it only if its list allows it. */
function carries(port: Switchport, vlan: number): boolean {
  if (port.mode === "access") return (port.vlan ?? 1) === vlan;
  if (port.vlans === "all" || port.vlans?.includes(vlan) === true) return true;
  return vlan !== 1 && port.nativeVlan === vlan;
}

/** A query has its integers as bigints. */
function specOf({ value }: QueryNode): InterfaceSpec {
  const json = JSON.stringify(value, (_, each: unknown) => (typeof each === "bigint" ? Number(each) : each));
  return JSON.parse(json) as InterfaceSpec;
}
