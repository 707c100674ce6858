/** Applies a change of policy to the routes that peers have already exchanged. */
import type { Variables } from "../../../codec/cli/grammar/term.ts";
import { filled } from "../../../codec/cli/patterns/template.ts";
import type { RefreshSource } from "../../../codec/cli/policy-source.ts";
import { type CodedText, coded } from "../../../model/coded-text.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { namesText } from "../../text/value-text.ts";
import type { Script } from "../order/script.ts";
import type { Command } from "../order/session.ts";
import { type ChangedChannel, changedChannels } from "./changed-channels.ts";
import type { Channel } from "./channels.ts";
import type { PeerScope } from "./policy-lines.ts";

export interface Refresh {
  /** They follow the last line of the change. */
  readonly commands: readonly Command[];
  readonly warnings: readonly CodedText[];
  readonly channels: readonly ChangedChannel[];
}

export const MAX_NAMES = 50;

export function refreshAfter(script: Script): Refresh {
  if (!script.touchesPolicy) return { commands: [], warnings: [], channels: [] };
  const peers = script.task.dialect.policy?.peers;
  const source = peers?.refresh ?? {};
  const channels = sortNaturally(changedChannels(peers, script.judge.old, script.judge.now), ({ id }) => id);
  // Inbound first, so that no peer is sent a route that is about to be filtered.
  const stale = ["in", "out"].flatMap((way) =>
    channels.filter((each) => each.direction === way && isStale(each, source)),
  );
  const texts = new Set(stale.flatMap((channel) => commandFor(channel, source) ?? []));
  const manual = stale.filter((channel) => commandFor(channel, source) === undefined).map(channelText);
  return {
    commands: Array.from(texts, actionCommand),
    warnings: manual.length === 0 ? [] : [coded("manual-refresh", [manual], manualRefreshText(manual))],
    channels,
  };
}

function manualRefreshText(peers: readonly string[]): string {
  return `the new policy takes effect only after a soft refresh of ${namesText(peers, MAX_NAMES)}, which Tenure does not send`;
}

export function actionCommand(text: string): Command {
  return {
    text,
    shown: text,
    mode: "stays",
    depth: 0,
    path: [],
    changes: [],
    isPredicted: true,
    isAction: true,
  };
}

/** Whether the device keeps the results of the old policy. */
function isStale(
  { peer, direction, edited, isRebound, hasNewDefault }: ChangedChannel,
  { bindings }: RefreshSource,
): boolean {
  if (peer === undefined || direction === undefined) return false;
  if (hasNewDefault || (isRebound && bindings === true)) return true;
  return edited.some(({ source }) => source.refresh?.includes(direction) === true);
}

function commandFor({ peer, group, direction }: ChangedChannel, source: RefreshSource): string | undefined {
  if (peer === undefined) return undefined;
  const template = peer.peer.includes("/") ? source.range : source.command;
  return template && peerCommand(template, source, peer, { group, direction });
}

export function peerCommand(template: string, source: RefreshSource, peer: PeerScope, more: Variables = {}): string {
  const instance = new RegExp(source.router ?? "", "u").exec(peer.router)?.groups;
  const [afi, safi = "unicast"] = peer.family.split(" ");
  return filled(template, { ...instance, ...peer, afi, safi, ...more });
}

export function channelText({ name, peer, direction }: Channel): string {
  return peer === undefined ? name : `${name} (${peer.family} ${direction ?? ""})`;
}
