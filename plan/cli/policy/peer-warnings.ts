/** Warnings for peers that a change leaves with another prefix limit. */
import type { RefreshSource } from "../../../codec/cli/policy-source.ts";
import { type CodedText, coded } from "../../../model/coded-text.ts";
import { groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { namesText } from "../../text/value-text.ts";
import type { Script } from "../order/script.ts";
import type { PolicyJudge } from "./policy-judge.ts";
import type { PeerScope } from "./policy-lines.ts";
import { MAX_NAMES, channelText, peerCommand } from "./refresh.ts";

/** For a script that has reached its goal. */
export function peerWarnings(script: Script): readonly CodedText[] {
  if (!script.touchesPolicy) return [];
  const { judge } = script;
  const peers = script.task.dialect.policy?.peers;
  const channels = sortNaturally(judge.channels, ({ id }) => id);
  const findings = channels.flatMap((channel) => {
    const { peer, direction } = channel;
    if (peer === undefined || !judge.old.isUp(peer) || !judge.now.isUp(peer)) return [];
    const limits = direction === "in" ? limitWarnings(judge, peer, peers?.refresh ?? {}) : [];
    return limits.map((text) => ({ text, name: channelText(channel) }));
  });
  return groupBy(findings, ({ text }) => text.message).map((same) => {
    const names = same.map(({ name }) => name);
    const { code, values, message } = same[0].text;
    return coded(code, [names, ...values], `${namesText(names, MAX_NAMES)}: ${message}`);
  });
}

/** The restart is not sent, because it would reset a healthy session. */
function limitWarnings({ old, now }: PolicyJudge, peer: PeerScope, source: RefreshSource): readonly CodedText[] {
  const limit = now.limitOf(peer);
  if (limit === old.limitOf(peer)) return [];
  const template = peer.peer.includes("/") ? undefined : source.restart;
  const remedy = template === undefined ? "clear it" : `run "${peerCommand(template, source, peer)}"`;
  return [
    limit < old.limitOf(peer)
      ? coded(
          "lower-prefix-limit",
          [limit],
          `the session drops if the peer exceeds the new prefix limit of ${String(limit)}; if it stays down after an undo, ${remedy} on the device`,
        )
      : coded(
          "higher-prefix-limit",
          [],
          `a session that the old prefix limit dropped may stay down; only in that case, ${remedy} on the device`,
        ),
  ];
}
