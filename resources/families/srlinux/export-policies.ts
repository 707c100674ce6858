/** SR Linux redistributes only through export policies, so each network instance gets one for its new peers. */
import type { Direction } from "../../kinds/bgp.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { type PolicyRule, UNKNOWN_RULE, foreignProtocols, guardName } from "../../mapping/export-guard.ts";
import { POLICY } from "./kinds/routing-policy.ts";
import { INSTANCE } from "./network.ts";

export const ACCEPT_ALL = "tenure-import";
/** A /32 on a loopback is a host route. */
export const SOURCES = { connected: ["local", "host"], static: ["static"] } as const;
const PROTOCOL = "match/protocol";
const RESULT = "action/policy-result";
const OTHERWISE = "default-action/policy-result";
const NEXT = "next-policy";

export function exportPolicy(root: ConfigNode, vrf: string | undefined): ConfigNode {
  return root.at(POLICY, `tenure-export-${vrf ?? "default"}`);
}

export function guardPolicy(root: ConfigNode, vrf: string | undefined): ConfigNode {
  return root.at(POLICY, guardName(vrf));
}

/** A guard needs a chain of policies, and a result that continues with the next. Release 24.3 has only the result. */
export function takesGuard(root: ConfigNode): boolean {
  const takesChain = root.at(`${INSTANCE}/protocols/bgp/neighbor/export-policy`).schema?.kind === "leaf-list";
  return takesChain && root.supports(`${POLICY}/statement/${RESULT}`, NEXT);
}

export function isExported(root: ConfigNode, vrf: string | undefined, protocol: string): boolean {
  const statement = exportPolicy(root, vrf).at("statement", protocol);
  return statement.effective(PROTOCOL) === protocol && statement.value(RESULT) === "accept";
}

function addStatement(policy: ConfigNode, protocol: string, result: string): ConfigNode {
  policy.share().at("statement", protocol).share().share(PROTOCOL, protocol).share(RESULT, result);
  return policy;
}

/** Adds a protocol to the export policy of a network instance, and returns the policy. */
export function exportRoutes(root: ConfigNode, vrf: string | undefined, protocol: string): ConfigNode {
  return addStatement(exportPolicy(root, vrf), protocol, "accept");
}

export function passRoutes(root: ConfigNode, vrf: string | undefined, protocol: string): void {
  addStatement(guardPolicy(root, vrf), protocol, NEXT);
}

/** The BGP resource keeps the statements for redistributed routes. One that was put without them gets them here. */
export function ensureGuard(root: ConfigNode, vrf: string | undefined): string {
  const guard = guardPolicy(root, vrf);
  const imported = vrf === undefined ? [] : ["bgp-evpn", "bgp-ipvpn"];
  for (const protocol of ["bgp", ...imported.filter((each) => guard.supports(`statement/${PROTOCOL}`, each))])
    passRoutes(root, vrf, protocol);
  for (const protocol of Object.values(SOURCES).flat()) {
    const statement = guard.at("statement", protocol);
    if (isExported(root, vrf, protocol) && !statement.exists())
      statement.carry().carry(PROTOCOL, protocol).carry(RESULT, NEXT);
  }
  return guard.share(OTHERWISE, "reject").key;
}

/** The policy is that of the group for new peers, and passes all BGP routes. */
export function isOpen(
  root: ConfigNode,
  vrf: string | undefined,
  direction: Direction,
  name: string | undefined,
): boolean {
  const policy = direction === "import" ? root.at(POLICY, ACCEPT_ALL) : exportPolicy(root, vrf);
  if (name !== policy.key || policy.entries("statement").some((each) => each.value(RESULT) !== "accept")) return false;
  return direction === "import" ? policy.value(OTHERWISE) === "accept" : isExported(root, vrf, "bgp");
}

/** The oldest releases have a container for each result. */
function actionOf(action: ConfigNode): PolicyRule["action"] {
  return (["accept", "reject"] as const).find((each) => action.value("policy-result") === each || action.exists(each));
}

export function rulesOf(root: ConfigNode, chain: readonly string[]): PolicyRule[] {
  return chain.flatMap((name) => {
    const policy = root.at(POLICY, name);
    if (!policy.exists()) return UNKNOWN_RULE;
    const statements = policy.entries("statement").map((each) => ({
      protocols: [each.effective(PROTOCOL) ?? []].flat(),
      matchesAll: !each.exists("match"),
      action: actionOf(each.at("action")),
    }));
    return [...statements, { protocols: [], matchesAll: true, action: actionOf(policy.at("default-action")) }];
  });
}

export function foreignIn(root: ConfigNode, vrf: string | undefined, chain: readonly string[]): string[] {
  return foreignProtocols(rulesOf(root, chain), (each) => each.startsWith("bgp") || isExported(root, vrf, each));
}

/** The policy that passes all BGP routes. */
export function openPolicy(root: ConfigNode, vrf: string | undefined, direction: Direction): string {
  return (
    direction === "import"
      ? root.at(POLICY, ACCEPT_ALL).share().share(OTHERWISE, "accept")
      : exportRoutes(root, vrf, "bgp")
  ).key;
}
