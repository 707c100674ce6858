/** A ping from a CLI device: its command in the device's own words, and what the output says. */
import type { PingRule } from "../../plan/device/profile/cli-exec.ts";
import type { ShellRules } from "../../plan/device/profile/cli-rules.ts";

export interface PingTarget {
  readonly address: string;
  readonly vrf?: string | undefined;
  /** An address of the device. */
  readonly source?: string | undefined;
}

/** Why a device with this profile cannot send the ping. */
export function pingProblem(shell: ShellRules | undefined, target: PingTarget): string | undefined {
  if (shell?.ping === undefined) return "the device's profile has no ping command";
  const template = templateOf(shell.ping, target);
  const lacking = [...valuesOf(target).keys()].find((name) => !template.includes(`{${name}}`));
  return lacking && `the ping command of the device's profile takes no ${lacking}`;
}

export function pingCommand(rule: PingRule, target: PingTarget): string {
  const values = valuesOf(target);
  return templateOf(rule, target)
    .replace(/\[([^\]]*\{(\w+)\}[^\]]*)\]/gu, (_, part: string, name: string) => (values.has(name) ? part : ""))
    .replace(/\{(\w+)\}/gu, (_, name: string) => values.get(name) ?? "");
}

/** Undefined if the output has no statistics, as when there is no route. */
export function repliesIn({ received }: PingRule, output: string): number | undefined {
  const count = new RegExp(received, "mu").exec(output)?.[1];
  return count === undefined ? undefined : Number(count);
}

function templateOf({ ipv4, ipv6 = ipv4 }: PingRule, { address }: PingTarget): string {
  return address.includes(":") ? ipv6 : ipv4;
}

function valuesOf({ address, vrf, source }: PingTarget): ReadonlyMap<string, string> {
  const values = new Map([["address", address]]);
  if (vrf !== undefined && vrf !== "default") values.set("vrf", vrf);
  if (source !== undefined) values.set("source", source);
  return values;
}
