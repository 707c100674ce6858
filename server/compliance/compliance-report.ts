/** The reply of `GET /v1/compliance`. */
import type { RevisionQuery } from "../../contract/api/history/requests.ts";
import type { ComplianceReport, RuleView } from "../../contract/api/compliance/views.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { compareNames } from "../../plan/review/device-ranges.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { deviceViews } from "../devices/device-views.ts";
import { readInstant, timeDoubt } from "../history/revision-query.ts";
import { type Fleet, fleetAt } from "../queries/fleet-at.ts";
import { notFound } from "../request-error.ts";
import { checkFleet, countsOf } from "./check-fleet.ts";
import type { ComplianceChecks } from "./compliance-checks.ts";
import { resultViews } from "./result-views.ts";
import { type StoredRule, storedRules } from "./stored-rules.ts";
import { waiverTerms, waiverViewer } from "./waiver-views.ts";
import { inGroups } from "../in-groups.ts";

interface ComplianceQuery extends RevisionQuery {
  readonly selector?: string | undefined;
  readonly rule?: string | undefined;
  readonly detail: "all" | "counts";
}

/** Errors: those of `fleetAt`; 404 `unknown-rule`. */
export async function complianceReport(checks: ComplianceChecks, query: ComplianceQuery): Promise<ComplianceReport> {
  const { context } = checks;
  const { store } = context;
  const { selector } = query;
  const isPast = (query.revision ?? query.at) !== undefined;
  const shared = isPast || (selector ?? query.rule) !== undefined ? undefined : await checks.current();
  const chosen = shared ?? (await fleetAt(context, selector, query));
  const { revision } = chosen;
  const rules = namedRules(await storedRules(checks.context, revision), query.rule, revision);
  const revisionTime = await timeOf(store, revision);
  const asked = query.at ?? (isPast ? revisionTime : undefined);
  const time = asked === undefined ? checks.clock() : readInstant(asked).getTime();
  const devices = shared?.rules.length === 0 ? await store.devices() : chosen.devices.map(({ record }) => record);
  const selected = new Set(devices.map(({ id }) => id));
  const needsOthers = selector !== undefined && rules.some(({ unique }) => unique);
  const fleet = needsOthers
    ? withOthers(chosen, await fleetAt(context, undefined, query, { pinned: revision }))
    : chosen;
  const check = shared ?? (await checkFleet(checks.cache, { fleet, rules, time, selected }));
  const results = query.detail === "counts" ? [] : await resultViews(checks, check);
  const viewers =
    query.detail === "counts" ? [] : await inGroups(check.rules, ({ rule }) => waiverViewer(context, rule, revision));
  return {
    revision,
    time: new Date(time).toISOString(),
    revisionTime,
    timeDoubt: await timeDoubt(store, query),
    selector,
    devices: devices.length,
    totals: countsOf(check.rules.flatMap((each) => each.results)),
    rules: check.rules.map((each, index) => ({
      rule: ruleView(each.rule, viewers[index]),
      counts: countsOf(each.results),
      results: results[index] ?? [],
    })),
    ...(await syncStates(store, devices, revision)),
  };
}

function withOthers(chosen: Fleet, { devices }: Fleet): Fleet {
  const known = new Set(devices.map(({ record }) => record.id));
  return { ...chosen, devices: [...devices, ...chosen.devices.filter(({ record }) => !known.has(record.id))] };
}

function namedRules(rules: readonly StoredRule[], name: string | undefined, revision: number): readonly StoredRule[] {
  const named = rules.filter((rule) => name === undefined || rule.name === name);
  if (name === undefined || named.length > 0) return named;
  const known = rules.length === 0 ? undefined : `one of: ${namesText(rules.map((rule) => rule.name))}`;
  throw notFound("unknown-rule", `there is no compliance rule ${name} at revision ${String(revision)}`, known);
}

async function timeOf(store: GraphStore, revision: number): Promise<string | undefined> {
  const pruned = await store.prunedAt();
  return pruned?.revision === revision ? pruned.time : (await store.revision(revision))?.time;
}

/** Only the latest drift check is known, and it says nothing about another state of the device. */
async function syncStates(
  store: GraphStore,
  devices: readonly DeviceRecord[],
  revision: number,
): Promise<Pick<ComplianceReport, "drifted" | "unverified">> {
  const written = await store.newestRevisions();
  const views = await deviceViews(store, devices);
  const named = (...kinds: readonly string[]): readonly string[] =>
    views
      .filter(({ id, sync }) => kinds.includes((written.get(id) ?? 0) > revision ? "unchecked" : sync.kind))
      .map(({ name }) => name)
      .sort(compareNames);
  return { drifted: named("drift"), unverified: named("unchecked", "not-imported") };
}

function ruleView(rule: StoredRule, waiverView = waiverTerms): RuleView {
  const { name, description, severity, devices, subject, where, condition, required, unique, uniqueBy, shared } = rule;
  return {
    ...{ name, description, severity, devices, where, condition, required, unique, uniqueBy, shared },
    ...("kind" in subject && { resource: subject.kind }),
    ...("path" in subject && { path: subject.path }),
    ...("lines" in subject && subject),
    waivers: rule.waivers.map(waiverView),
  };
}
