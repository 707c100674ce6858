import type { CheckSubject, HealthCheck, MonitoredKind, PingCheck, StateTerms } from "../documents/health-check.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import { type Subjects, listedLosses } from "../state/expected-state.ts";
import { DEFAULT_TOLERANCE } from "../state/tables.ts";
import { namesText } from "./value-text.ts";

export const KIND_NOUNS: Readonly<Record<MonitoredKind, string>> = { Interface: "interface", BGPPeer: "BGP session" };

/** A health check as the approver reads it. */
export function checkText(check: HealthCheck): string {
  const terms = [
    ...(check.service === undefined ? [] : [`service ${check.service}`]),
    ...(check.delaySeconds === 0 ? [] : [`delay ${String(check.delaySeconds)}s`]),
    `settle ${String(check.settleSeconds)}s`,
    ...((check.holdSeconds ?? 0) > check.delaySeconds ? [`hold ${String(check.holdSeconds)}s`] : []),
  ];
  return `Health check: ${subjectText(check)} (${terms.join(", ")})`;
}

/** The check, and what it does not compare prefix by prefix. */
export function stateNotes({ state, deletedPrefixes = [] }: PlanSection): readonly string[] {
  if (state === undefined || state.noTables) return [];
  if (state.onLoss !== "undo") return [stateTermsText(state)];
  const devices = [{ ...state, name: "this device" }, ...state.witnesses];
  return [stateTermsText(state), countsText(state, devices), ...deletedText(deletedPrefixes)];
}

/** What the approver must know of a check: that there is none, or what it lets pass. */
export function lossNotes(section: PlanSection): readonly string[] {
  const { state, deletedPrefixes = [] } = section;
  if (state?.noTables) return ["Not checked after the write: the device has no supported state model."];
  if (state?.reach === undefined) return [];
  const listed = listedLosses(section);
  const prefixes = state.isDefault ? deletedPrefixes.map((each) => each.replace(/@default$/u, "")) : [];
  const { removesVrfs = [], movesOverlay, stubsArea } = state.reach;
  const services = [
    ...removesVrfs.map((name) => `VRF ${name}`),
    ...(movesOverlay ? ["VPN and EVPN routes"] : []),
    ...(stubsArea ? ["OSPF routes that the area's default route replaces"] : []),
  ];
  const names = [...subjectNames(listed), ...services, ...prefixes];
  return names.length === 0 ? [] : [`Expected loss: ${names.join(", ")}.`];
}

export function subjectNames({ interfaces, sessions }: Subjects): readonly string[] {
  return [
    ...[...new Set(interfaces)].map((name) => `interface ${name}`),
    ...sessions.map((name) => `BGP session ${name}`),
  ];
}

/** Where counts decide in place of prefixes. */
export function countsText(
  { prefixes = [], tolerance = DEFAULT_TOLERANCE }: Pick<StateTerms, "prefixes" | "tolerance">,
  devices: readonly Pick<StateTerms["witnesses"][number], "name" | "countsOnly">[],
): string {
  const counted = [...new Set(devices.filter(({ countsOnly }) => countsOnly).map(({ name }) => name))];
  const places = [
    ...(counted.length === 0 ? [] : [`on ${namesText(counted)}`]),
    ...(devices.every(({ countsOnly }) => countsOnly) ? [] : ["for EVPN, VPNs and tables that are too large to list"]),
  ];
  const named = prefixes.length === 0 ? "" : ` These prefixes must keep their route: ${prefixes.join(", ")}.`;
  return `Only counts of prefixes are compared ${places.join(" and ")}; they may fall by ${String(tolerance)}%.${named}`;
}

export function deletedText(prefixes: readonly string[]): readonly string[] {
  const names = prefixes.map((each) => each.replace(/@default$/u, ""));
  return names.length === 0 ? [] : [`The state check does not require the deleted prefixes ${names.join(", ")}.`];
}

function stateTermsText({
  onLoss,
  except,
  witnesses,
  delaySeconds,
  settleSeconds,
  holdSeconds = 0,
}: StateTerms): string {
  const terms = [
    ...(witnesses.length === 0 ? [] : [`witnessed by ${witnesses.map(({ name }) => name).join(" ")}`]),
    ...(delaySeconds === 0 ? [] : [`delay ${String(delaySeconds)}s`]),
    `settle ${String(settleSeconds)}s`,
    ...(holdSeconds > delaySeconds ? [`hold ${String(holdSeconds)}s`] : []),
  ];
  const subject = onLoss === "undo" ? "Health check: no loss of operational state" : "Report: state before and after";
  return `${subject}${exceptText(except)} (${terms.join(", ")})`;
}

function exceptText(ids: readonly string[]): string {
  return ids.length === 0 ? "" : `, except ${ids.join(", ")}`;
}

function subjectText(check: CheckSubject): string {
  switch (check.kind) {
    case "stay-up":
      return `${KIND_NOUNS[check.of]}s stay up${exceptText(check.except)}`;
    case "prefixes":
      return check.id === undefined
        ? `BGP sessions keep ${String(check.percent)}% of their accepted prefixes${exceptText(check.except)}`
        : `BGP session ${check.id} keeps ${String(check.percent)}% of its accepted prefixes`;
    case "status":
      return `${KIND_NOUNS[check.of]} ${check.id} is ${check.state}`;
    case "ping":
      return `${pingText(check)} gets a reply`;
    case "path":
      return `${check.condition} at ${check.path}`;
  }
}

export function pingText({ address, vrf, source }: PingCheck): string {
  return `ping ${address}${vrf === undefined ? "" : ` vrf ${vrf}`}${source === undefined ? "" : ` source ${source}`}`;
}
