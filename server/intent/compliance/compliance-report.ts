/** The reply of `GET /v1/compliance`. */
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { ComplianceReport, RuleView } from "../../../contract/api/compliance/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { deviceViews } from "../../inventory/devices/device-views.ts";
import { timeDoubt } from "../../inventory/history/revision-query.ts";
import { type Fleet, fleetAt } from "../queries/fleet-at.ts";
import { deviceReads } from "../queries/running-fleet.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type CheckRequest, type FleetCheck, type RuleCheck, checkFleet, countsOf } from "./check-fleet.ts";
import { JudgedCache } from "./judged-cache.ts";
import type { ComplianceChecks } from "./compliance-checks.ts";
import { recentReads } from "./recent-reads.ts";
import { resultViews } from "./result-views.ts";
import { type StoredRule, namedRule, storedRules } from "./stored-rules.ts";
import { waiverTerms, waiverViewer } from "./waiver-views.ts";
import { inGroups } from "../../base/in-groups.ts";
import { readInstant } from "../../base/read-instant.ts";

interface ComplianceQuery extends RevisionQuery {
  readonly selector?: string | undefined;
  readonly rule?: string | undefined;
  readonly running?: "true" | "false" | undefined;
  readonly detail: "all" | "counts";
}

type FleetChoice = Omit<ComplianceQuery, "rule" | "detail">;

export interface RuleResults extends RuleCheck {
  readonly fleet: Fleet;
}

/** Errors: those of `fleetAt`; 404 `unknown-rule`. */
export async function complianceReport(checks: ComplianceChecks, asked: ComplianceQuery): Promise<ComplianceReport> {
  const { context } = checks;
  const { store } = context;
  const { selector } = asked;
  const isPast = (asked.revision ?? asked.at) !== undefined;
  const query = { ...asked, running: asked.running ?? (isPast ? "false" : "true") } as const;
  // The shared check has the present results, but not the times of later reads that found no change.
  const isShared =
    !isPast && query.running === "true" && query.detail === "counts" && (selector ?? query.rule) === undefined;
  const shared = isShared ? await checks.current() : undefined;
  const chosen = shared ?? (await chosenFleet(context, query));
  const { revision } = chosen;
  const rules =
    query.rule === undefined ? await storedRules(context, revision) : [await namedRule(context, query.rule, revision)];
  const revisionTime = await timeOf(store, revision);
  const at = query.at ?? (isPast ? revisionTime : undefined);
  const time = at === undefined ? checks.clock() : readInstant(at).getTime();
  const devices = shared?.rules.length === 0 ? await store.devices() : chosen.devices.map(({ record }) => record);
  const check = shared ?? (await checkChosen(context, checks.cache, query, { fleet: chosen, rules, time }));
  const results =
    query.detail === "counts"
      ? []
      : await resultViews(checks, check, await desiredCheck(checks, check, selector, time));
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
    reads: deviceReads(query.detail === "counts" ? { ...chosen, devices: [] } : chosen),
    ...(chosen.isRunning ? { drifted: [] } : await syncStates(store, devices, revision)),
  };
}

/** Desired state has the origins of violations. For last reads, only the violated rules are checked against it. */
async function desiredCheck(
  { context, cache }: ComplianceChecks,
  check: FleetCheck,
  selector: string | undefined,
  time: number,
): Promise<FleetCheck> {
  if (check.isRunning !== true) return check;
  const violated = check.rules.filter(({ results }) => results.some(({ violations }) => violations.length > 0));
  if (violated.length === 0) return { ...check, rules: [] };
  const fleet = await chosenFleet(context, { selector }, check.revision);
  return checkChosen(context, cache, { selector }, { fleet, rules: violated.map(({ rule }) => rule), time });
}

/** The present results of one rule. Errors: those of a report. */
export async function checkRule(
  context: ServerContext,
  {
    rule: name,
    selector,
    running,
  }: { readonly rule: string; readonly selector?: string | undefined; readonly running?: boolean | undefined },
): Promise<RuleResults> {
  const query = { selector, running: running === true ? "true" : "false" } as const;
  const fleet = await chosenFleet(context, query);
  const rule = await namedRule(context, name, fleet.revision);
  const check = await checkChosen(context, new JudgedCache(context), query, { fleet, rules: [rule], time: Date.now() });
  return { fleet, rule, results: check.rules.flatMap(({ results }) => results) };
}

function chosenFleet(context: ServerContext, query: FleetChoice, pinned?: number): Promise<Fleet> {
  if (query.running === "true") return recentReads(context, query.selector, query);
  return fleetAt(context, query.selector, query, { pinned });
}

/** A `unique` rule also needs the devices that were not chosen. */
async function checkChosen(
  context: ServerContext,
  cache: JudgedCache,
  query: FleetChoice,
  { fleet: chosen, rules, time }: CheckRequest,
): Promise<FleetCheck> {
  const selected = new Set(chosen.devices.map(({ record }) => record.id));
  const needsOthers = query.selector !== undefined && rules.some(({ unique }) => unique);
  const fleet = needsOthers
    ? withOthers(chosen, await chosenFleet(context, { ...query, selector: undefined }, chosen.revision))
    : chosen;
  return checkFleet(cache, { fleet, rules, time, selected });
}

function withOthers(chosen: Fleet, { devices }: Fleet): Fleet {
  const known = new Set(devices.map(({ record }) => record.id));
  return { ...chosen, devices: [...devices, ...chosen.devices.filter(({ record }) => !known.has(record.id))] };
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
    fix: rule.fix !== undefined || "lines" in subject ? { definition: rule.fix?.definition } : undefined,
  };
}
