/** The settings that drain a router or shut a part of it down. No resource kind has them, so they are found by their words. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { coded } from "../../model/coded-text.ts";
import type { InstancePath } from "../../model/path.ts";
import { type Children, type DataTree, childrenIn, segmentOf } from "../../model/tree.ts";
import { missingFrom, nestedText, pathOf } from "../../plan/cli/placed-lines.ts";
import { differingLines } from "../../plan/filters/cli/differing-lines.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { nodeNames } from "../filters/kind-objects.ts";

/** Over a line and its blocks, or over the names of a node and its ancestors. `$1` is the expression's group. */
type Rule = readonly [setting: RegExp, code: string, message: string];

const AVOIDED = "traffic will avoid this router where it has another path";
const BGP_DRAIN = `BGP starts a graceful shutdown, so ${AVOIDED}`;
const OSPF_DRAIN = `OSPF advertises the maximum metric, so ${AVOIDED}`;
const ISIS_DRAIN = `IS-IS sets the overload bit, so ${AVOIDED}`;

const LINES: readonly Rule[] = [
  [/^(?:router bgp .* > )?bgp graceful-shutdown(?: all .*)?$/u, "bgp-drain", BGP_DRAIN],
  [
    /^router bgp .* > neighbor (\S+) graceful-shutdown$/u,
    "peer-drain",
    "peer $1 is drained, so traffic will avoid its session",
  ],
  [
    /^(?:ipv6 )?router ospf.* > (?:max-metric router-lsa|stub-router)(?!.* on-(?:startup|shutdown))/u,
    "ospf-drain",
    OSPF_DRAIN,
  ],
  [
    /^router (?:isis|openfabric).* > (?:set-overload-bit(?!.* on-startup)|topology \S+ overload$)/u,
    "isis-drain",
    ISIS_DRAIN,
  ],
  [/^maintenance > unit (\S+) > quiesce$/u, "unit-drain", "maintenance unit $1 is drained, so traffic will avoid it"],
  [/^((?:ipv6 )?router (?!bgp)[^>]+) > (?:protocol )?shutdown$/u, "shut-down", "$1 is shut down"],
];

/** For a dialect whose profile has no roles for its ports. A port may exist without a block. */
const PORT_SHUTDOWN: Rule = [/^interface (\S+)[^>]* > shutdown$/u, "shut-down", "$1 is shut down"];

const NODES: readonly Rule[] = [
  [/\bbgp\b.* graceful-shutdown(?: (?:sender|activate|enabled?))?$/u, "bgp-drain", BGP_DRAIN],
  [
    /\b(?:router-)?ospf\w*\b.* (?:max-metric(?: config set| router-lsa)?|overload(?: active)?)$/u,
    "ospf-drain",
    OSPF_DRAIN,
  ],
  [
    /\bisis\b.* (?:overload|set-overload-bit|(?:overload-bit config|overload immediate) set-bit)$/u,
    "isis-drain",
    ISIS_DRAIN,
  ],
];

/** A setting with one of these applies only for a while after a restart. */
const AFTER_RESTART = /^(?:on-startup|on-boot|timeout)$/u;

export function outageEffects(before: DataTree, after: DataTree, hasPortRoles: boolean): readonly Effect[] {
  const dialect = dialectOf(before.schema);
  if (dialect === undefined)
    return [...newSwitches(before.roots, after.roots, [])].flatMap((path) => effectsOf(NODES, nodeNames(path), path));
  const rules = hasPortRoles ? LINES : [...LINES, PORT_SHUTDOWN];
  const added = missingFrom(before, differingLines(dialect.root, before.roots, after.roots));
  return added.flatMap((line) => effectsOf(rules, nestedText(line), pathOf(line)));
}

function effectsOf(rules: readonly Rule[], text: string, path: InstancePath): readonly Effect[] {
  return rules.flatMap(([setting, code, template]) => {
    const match = setting.exec(text);
    if (match === null) return [];
    const message = template.replace("$1", () => match[1] ?? "");
    return { kind: "outage", ...coded(code, match.slice(1), message), paths: [path] };
  });
}

/** The new presence containers, and the leafs that get a value other than `false`. Shared subtrees are skipped. */
function* newSwitches(old: Children, next: Children, above: InstancePath): Iterable<InstancePath> {
  if (old === next) return;
  for (const [key, node] of next) {
    const twin = old.get(key);
    if (twin === node) continue;
    const path = [...above, segmentOf(node)];
    if (node.kind === "leaf") {
      const isOn = (leaf: typeof twin): boolean =>
        leaf?.kind === "leaf" && (leaf.value.kind === "sealed" || leaf.value.text !== "false");
      if (isOn(node) && !isOn(twin)) yield path;
      continue;
    }
    const children = childrenIn(node);
    const isNewSwitch = twin === undefined && node.kind === "container" && node.schema.presence;
    if (isNewSwitch && !children.values().some(({ schema }) => AFTER_RESTART.test(schema.name))) yield path;
    yield* newSwitches(childrenIn(twin), children, path);
  }
}
