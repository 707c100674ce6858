/** Terminal text of `device add`, `device show` and `device probe`. */
import { sortNaturally } from "../../../model/natural-order.ts";
import type { ContactView, DeviceDetail, ProbeReport, DeviceView } from "../../../contract/api/devices/views.ts";
import type { LinkView } from "../../../contract/api/links/routes.ts";
import { endText } from "../../../analysis/links/link-text.ts";
import { type TlsReference, formatAddress } from "../../../contract/device-reference.ts";
import type { Discovery } from "../../../contract/module-documents.ts";
import { scopeLines } from "../../../plan/device/scope/scope-text.ts";
import { freezeText } from "../../../plan/text/schedule-text.ts";
import { counted, namesText } from "../../../plan/text/value-text.ts";
import { table } from "../output/table.ts";
import { conditionsText, deviceStatusText, hostKeyText } from "../output/value-text.ts";
import { formatLabels } from "../../../model/device-metadata.ts";
import { linesText } from "../output/terminal-text.ts";
import { missedText, readText } from "../output/running-text.ts";

const SHOWN_SERVICES = 8;
const SHOWN_LINKS = 64;

/** A label and its value; left out if the value is undefined or empty. */
type Fact = readonly [string, string | undefined];

export function addedText(detail: DeviceDetail, modules: number): string {
  const trust = detail.tls === undefined ? `host key ${hostKeyText(detail.hostKey)}` : `TLS ${tlsText(detail.tls)}`;
  return linesText([
    `device ${detail.name} (${detail.id}): ${counted(modules, "module")}, profile ${detail.profile.name ?? "none"}, ${trust}`,
    ...factLines([["provider", `${detail.provider} at ${detail.address}`], ...writeFacts(detail)]),
    ...discoveryLines(detail.discovery),
    ...(detail.commitClass === "direct" ? adviceLines(detail.discovery) : []),
    ...nextSteps(detail),
  ]);
}

export function deviceText(detail: DeviceDetail, links: readonly LinkView[] = []): string {
  const facts = factLines([
    ["name", detail.name],
    ["id", detail.id],
    ["labels", formatLabels(detail.labels)],
    ["variables", variablesText(detail)],
    ["provider config", detail.providerConfigRef ?? ""],
    ["model", detail.running?.model],
    ["release", detail.running?.release],
    ...connectionFacts(detail),
    ["site", detail.site],
    ["credentials", detail.credentials],
    ["options", assignments(detail.providerOptions)],
    ["time-outs", assignments(detail.timeouts)],
    ["tracing", detail.tracing === true ? "on" : undefined],
    ["modules", detail.discovery?.modules.toString()],
    ["module set", detail.moduleSet ?? "none yet"],
    ...writeFacts(detail),
    ["test", testText(detail)],
    ["state", detail.state],
    ...(detail.freezes ?? []).map((each): Fact => ["freeze", freezeText(each)]),
    ["sync", deviceStatusText(detail)],
    ...runningFacts(detail),
    ["services", namesText(sortNaturally(detail.services, String), SHOWN_SERVICES) || "none"],
    ["open plans", detail.openPlans.join(", ") || "none"],
  ]);
  const scope = detail.scope === undefined ? [] : scopeLines(detail.scope, Infinity);
  const warnings = section("Warnings for every change", detail.warnings ?? [], Infinity);
  const linked = section("Links", links.map(linkText), SHOWN_LINKS);
  return (
    linesText([...facts, ...linked, ...warnings, ...discoveryLines(detail.discovery), ...scope]) +
    conditionsText(detail.conditions)
  );
}

function linkText({ near, far, protocols }: LinkView): string {
  return `${endText(near)} to ${far.device} ${endText(far)}${protocols.length === 0 ? "" : ` (${protocols.join(", ")})`}`;
}

function testText({ name, coveredBy }: DeviceDetail): string | undefined {
  return coveredBy === name ? "passed" : coveredBy && `covered by the test of ${coveredBy}`;
}

function runningFacts({ name, running, conditions }: DeviceDetail): readonly Fact[] {
  const { latest, readAt, missed } = running ?? {};
  if (latest === undefined || readAt === undefined) return [];
  const hadDrift = conditions.some(({ type, status }) => type === "InSync" && status === "false");
  return [
    ["running", readText(latest, readAt)],
    ["unrecorded", missed && missedText(missed)],
    ["drift", hadDrift ? `to see what differed, run: tenure history ${name} --from desired` : undefined],
  ];
}

export function metadataTable(devices: readonly DeviceView[]): string {
  const rows = sortNaturally(devices, ({ name }) => name).map((each) => [
    each.name,
    formatLabels(each.labels),
    variablesText(each),
  ]);
  return table(["name", "labels", "variables"], rows, "no devices");
}

function variablesText({ variables = {} }: DeviceView): string {
  return Object.entries(variables)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(", ");
}

export function probeText(report: ProbeReport): string {
  const { discovery, scope, problem } = report;
  const unmanaged = scope && scopeLines(scope);
  const fromFolder = report.modules.filter(({ source }) => source === "folder").length;
  return linesText([
    ...factLines([
      ...connectionFacts(report),
      ["modules", `${String(discovery.modules)}${fromFolder === 0 ? "" : ` (${String(fromFolder)} from --yang)`}`],
      ...writeFacts(report),
      ["unmanaged", unmanaged?.length === 0 ? "nothing" : undefined],
    ]),
    ...discoveryLines(discovery),
    ...(unmanaged ?? []),
    ...adviceLines(discovery),
    problem === undefined
      ? "The configuration can be imported. Nothing was changed."
      : `Cannot be imported: ${problem}`,
  ]);
}

function connectionFacts({ address, provider, profile, hostKey, ssh = {}, tls }: ContactView): readonly Fact[] {
  const transport: readonly Fact[] =
    tls === undefined
      ? [
          ["host key", hostKeyText(hostKey)],
          ...(ssh.jumpHosts ?? []).map(
            (jump): Fact => ["jump host", `${formatAddress(jump)}, ${jump.credentials}, ${hostKeyText(jump.hostKey)}`],
          ),
          ["ssh", ssh.legacyAlgorithms === true ? "legacy algorithms allowed" : undefined],
        ]
      : [["tls", tlsText(tls)]];
  return [["address", address], ["provider", provider], ["profile", profileText(profile)], ...transport];
}

function profileText({ name, chosen, for: advertised }: ContactView["profile"]): string {
  if (name === undefined) return "none yet";
  if (chosen === "named") return `${name} (named)`;
  return `${name} (${advertised === undefined ? "no other profile matches" : `the device advertises ${advertised}`})`;
}

function tlsText({ mode, authority, certificate, serverName, pin }: TlsReference): string {
  if (mode === "plaintext") return "off (plaintext: credentials and configuration are not encrypted)";
  const anchors = [authority && "the given CA", pin && `pin ${pin}`].filter(Boolean).join(" and ");
  const trust =
    mode === "insecure" ? "insecure (the server is not verified)" : `verified by ${anchors || "the default CAs"}`;
  return [trust, serverName && `server name ${serverName}`, certificate && "client certificate"]
    .filter(Boolean)
    .join(", ");
}

const COMMIT_CLASSES = {
  "two-phase": "the device rolls back unless Tenure confirms, after all devices are verified",
  "self-guarded": "the device rolls back unless Tenure confirms in the same session",
  direct: "no automatic rollback; Tenure undoes a failed change with a second write",
  "read-only": "the device offers no way to write its configuration",
} as const;

const SAVE_METHODS = {
  "copy-config": "saved after each change, to the startup configuration",
  rpc: "saved after each change, by the vendor's RPC",
  "by-commit": "saved by each commit",
  none: "not saved: Tenure knows no way to save on this device, so a reboot may lose changes",
} as const;

function writeFacts({ provider, commitClass, discovery }: ContactView): readonly Fact[] {
  if (commitClass === undefined || discovery === undefined) return [["commit", "not recorded; run tenure device set"]];
  const needs =
    commitClass === "read-only"
      ? "writing needs :candidate or :writable-running"
      : "two-phase needs :confirmed-commit:1.1";
  const hint = provider === "netconf" && (commitClass === "direct" || commitClass === "read-only") ? ` (${needs})` : "";
  const { saved, saveMethod } = discovery;
  const saving = saved || saveMethod === "none" ? SAVE_METHODS[saveMethod] : "not saved; turn it on with --save";
  const commit = discovery.isTimerUnknown
    ? "unknown: writes are refused until the device says whether it has a rollback timer; check again with tenure device set"
    : `${commitClass}: ${COMMIT_CLASSES[commitClass]}${hint}`;
  return [
    ["commit", commit],
    ["saving", commitClass === "read-only" ? undefined : saving],
  ];
}

function adviceLines(discovery: Discovery | undefined): readonly string[] {
  return section("To enable or check on the device", discovery?.advice ?? [], Infinity);
}

function discoveryLines(discovery: Discovery | undefined): readonly string[] {
  if (discovery === undefined) return [];
  return [
    ...section(
      "Warning: modules set aside; their data is unmanaged",
      discovery.setAside.map(({ name, reason }) => `${name}: ${reason}`),
      10,
    ),
    ...section("Warnings from contacting the device", discovery.warnings, 5),
    ...section("Warnings in module texts", discovery.moduleWarnings, 5),
  ];
}

function section(heading: string, items: readonly string[], limit: number): readonly string[] {
  if (items.length === 0) return [];
  const rest = items.length > limit ? [`and ${String(items.length - limit)} more; --json lists all`] : [];
  return [`${heading}:`, ...[...items.slice(0, limit), ...rest].map((item) => `  ${item}`)];
}

function assignments(values: Readonly<Record<string, string | number>> = {}): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${String(value)}`)
    .join(", ");
}

function factLines(facts: readonly Fact[]): readonly string[] {
  return facts.flatMap(([label, value = ""]) => (value === "" ? [] : [`${label.padEnd(11)} ${value}`]));
}

function nextSteps({ name, needsImport, conditions, commitClass }: DeviceDetail): readonly string[] {
  if (!conditions.some(({ type, status }) => type === "Replaced" && status === "true"))
    return needsImport === true ? [`next: tenure import ${name}`] : [];
  const importFailed = conditions.some(({ type, status }) => type === "Imported" && status === "false");
  const restore =
    commitClass === "read-only"
      ? "restore its configuration out of band"
      : `tenure plan create --device ${name} --direction enforce`;
  return [
    ...(needsImport === true || importFailed ? [`next: tenure import ${name} --keep-desired`] : []),
    `next: tenure drift ${name}; if it is new hardware: ${restore}`,
  ];
}
