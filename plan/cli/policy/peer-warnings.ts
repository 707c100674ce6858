/** Warnings for peers that a change leaves with all routes, with none, or with another prefix limit. */
import type { RefreshSource } from "../../../codec/cli/policy-source.ts";
import { groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { namesText } from "../../text/value-text.ts";
import type { Script } from "../order/script.ts";
import type { Channel } from "./channels.ts";
import type { Diagram, Outcome } from "../../filters/diagrams.ts";
import type { PolicyJudge } from "./policy-judge.ts";
import type { PeerScope } from "./policy-lines.ts";
import { MAX_NAMES, channelText, peerCommand } from "./refresh.ts";
import type { RoutingPolicy } from "./routing-policy.ts";

type Reach = "no routes" | "some routes" | "all routes that no entry denies" | "all routes";

/** For a script that has reached its goal. `changed` are the channels whose filters differ. */
export function peerWarnings(script: Script, changed: readonly Channel[]): readonly string[] {
  if (!script.touchesPolicy) return [];
  const { judge } = script;
  const peers = script.task.dialect.policy?.peers;
  const channels = sortNaturally(judge.channels, ({ id }) => id);
  const refiltered = new Set(changed.map(({ id }) => id));
  const findings = channels.flatMap((channel) => {
    const { peer, direction } = channel;
    if (peer === undefined || !judge.old.isUp(peer) || !judge.now.isUp(peer)) return [];
    const limits = direction === "in" ? limitWarnings(judge, peer, peers?.refresh ?? {}) : [];
    const reach = refiltered.has(channel.id) ? reachWarnings(judge, channel) : [];
    return [...reach, ...limits].map((text) => ({ text, name: channelText(channel) }));
  });
  return groupBy(findings, ({ text }) => text).map((same) => {
    const names = same.map(({ name }) => name);
    return `${namesText(names, MAX_NAMES)}: ${same[0].text}`;
  });
}

function reachWarnings(judge: PolicyJudge, channel: Channel): readonly string[] {
  const old = reachOf(channel, judge.old);
  const now = reachOf(channel, judge.now);
  const isNarrowed = old === "all routes" && now !== "no routes";
  return now === old || now === "some routes" || isNarrowed ? [] : [`after this change, ${now} will pass`];
}

function reachOf(channel: Channel, policy: RoutingPolicy): Reach {
  const gate = channel.gateIn(policy) ?? "closed";
  if (gate === "closed") return "no routes";
  const verdicts = gate.map((filter) => verdictsOf(policy.filters.diagramOf(filter)));
  if (verdicts.some((each) => !each.has("pass"))) return "no routes";
  if (verdicts.every((each) => each.size === 1)) return "all routes";
  return gate.every(({ id }) => policy.filters.permitsRest(id)) ? "all routes that no entry denies" : "some routes";
}

function verdictsOf(diagram: Diagram): ReadonlySet<Outcome["verdict"]> {
  const verdicts = new Set<Outcome["verdict"]>();
  const nodes = new Set([diagram]);
  for (const node of nodes) {
    if ("verdict" in node) verdicts.add(node.verdict);
    else nodes.add(node.no).add(node.yes);
  }
  return verdicts;
}

/** The restart is not sent, because it would reset a healthy session. */
function limitWarnings({ old, now }: PolicyJudge, peer: PeerScope, source: RefreshSource): readonly string[] {
  const limit = now.limitOf(peer);
  if (limit === old.limitOf(peer)) return [];
  const template = peer.peer.includes("/") ? undefined : source.restart;
  const remedy = template === undefined ? "clear it" : `run "${peerCommand(template, source, peer)}"`;
  return [
    limit < old.limitOf(peer)
      ? `the session drops if the peer exceeds the new prefix limit of ${String(limit)}; if it stays down after an undo, ${remedy} on the device`
      : `a session that the old prefix limit dropped may stay down; only in that case, ${remedy} on the device`,
  ];
}
