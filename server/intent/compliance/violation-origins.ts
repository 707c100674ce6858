/** Finds the origins of the violations of one report, within one time limit. */
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { claimsOf } from "../../../analysis/compliance/added-violations.ts";
import { appliesTo, evaluateRule } from "../../../analysis/compliance/evaluate-rule.ts";
import type { Violation } from "../../../services/documents/rules/rule-types.ts";
import { type DeviceCheck, isComplete, violationId } from "./check-fleet.ts";
import type { ComplianceChecks } from "./compliance-checks.ts";
import { DeviceHistory } from "./device-history.ts";
import type { Fleet } from "../queries/fleet-at.ts";
import type { Judged } from "./judged-cache.ts";
import type { StoredRule } from "./stored-rules.ts";
import { type DeviceMembers, type Member, type Origin, type Trace, traceOrigins } from "./trace-origins.ts";

const LIMIT_MS = 10_000;

type Violating = Pick<DeviceCheck, "id" | "violations">;
type Origins = ReadonlyMap<string, Origin>;

export class OriginFinder {
  readonly #checks: ComplianceChecks;
  readonly #fleet: Fleet;
  readonly #history: DeviceHistory;
  readonly #deadline: number;

  constructor(checks: ComplianceChecks, fleet: Fleet) {
    this.#checks = checks;
    this.#fleet = fleet;
    this.#history = new DeviceHistory(checks.context);
    this.#deadline = checks.clock() + LIMIT_MS;
  }

  /** By `violationId`. */
  async origins(rule: StoredRule, results: readonly Violating[]): Promise<Origins> {
    return new Map([...(await this.#trace(rule, results, false)), ...(await this.#trace(rule, results, true))]);
  }

  async #trace(rule: StoredRule, results: readonly Violating[], isUnique: boolean): Promise<Origins> {
    const { cache, context } = this.#checks;
    const { revision } = this.#fleet;
    const violations = results.flatMap(({ id: device, violations: all }) =>
      all
        .filter(({ kind }) => (kind === "duplicate") === isUnique)
        .map((each) => ({ device, ...memberOf(device, each) })),
    );
    if (violations.length === 0) return new Map();
    const violating = new Set(violations.map(({ device }) => device));
    const devices = this.#fleet.devices.filter(({ record }) =>
      isUnique ? appliesTo(rule, record) : violating.has(record.id),
    );
    const present = devices.map(({ record }) => record);
    const gone = isUnique ? await this.#removed(rule) : [];
    const records = new Map([...present, ...gone].map((each) => [each.id, each]));
    const writes = new Map(await this.#history.writes(rule, [...records.values()]));
    for (const each of gone) writes.set(each.id, [goneAt(each), ...(writes.get(each.id) ?? [])]);
    const oldest = (await context.store.prunedAt())?.revision ?? 0;
    const membersOf = (judged: Judged): DeviceMembers => ({
      members: (isUnique ? claimsOf(judged) : failuresOf(rule, judged)).map((each) => memberOf(judged.device.id, each)),
      isComplete: isComplete(judged),
    });
    const read: Trace["read"] = async (ids, at) => {
      const fleet = await this.#history.imported(
        ids.flatMap((id) => records.get(id) ?? []),
        at,
      );
      if (fleet.devices.length > 0 && this.#checks.clock() > this.#deadline) return undefined;
      const written = new Map(ids.map((id) => [id, Math.max(oldest, writes.get(id)?.find((each) => each <= at) ?? 0)]));
      const stamps = await cache.stamps(
        fleet.devices.map(({ record }) => record),
        at,
        written,
      );
      return new Map((await cache.judged(rule, fleet, stamps)).map((each) => [each.device.id, membersOf(each)]));
    };
    const now = await cache.judged(rule, { revision, devices }, await cache.stamps(present, revision));
    const states = new Map<string, readonly Member[]>(gone.map(({ id }) => [id, []]));
    for (const each of now) states.set(each.device.id, membersOf(each).members);
    return traceOrigins({ revision, oldest, isUnique, violations, devices: states, writes, read });
  }

  /** One of them may have held a value until another device took it. */
  async #removed(rule: StoredRule): Promise<readonly DeviceRecord[]> {
    const all = await this.#checks.context.store.everyDevice();
    return all.filter((each) => goneAt(each) <= this.#fleet.revision && appliesTo(rule, each));
  }
}

/** The first revision without the device. */
function goneAt({ decommissionedAt, removedAfter = Infinity }: DeviceRecord): number {
  return decommissionedAt ?? removedAfter + 1;
}

function memberOf(device: string, node: Pick<Violation, "path" | "key"> & Pick<Member, "isShared">): Member {
  const id = violationId(device, node);
  return { id, group: node.key ?? id, isShared: node.isShared === true };
}

/** Waived or not. */
function failuresOf(rule: StoredRule, judged: Judged): readonly Violation[] {
  return evaluateRule({ ...rule, waivers: [] }, [judged], 0).flatMap(({ violations }) => violations);
}
