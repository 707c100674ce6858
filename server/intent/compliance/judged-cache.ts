/** What a rule says of each state of a device. After a change, only the devices that it wrote are read again. */
import { isDeepStrictEqual } from "node:util";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { type JudgedDevice, appliesTo, judgeDevice } from "../../../analysis/compliance/evaluate-rule.ts";
import { readerOf, ruleAnswer, withoutAnswer } from "../../../analysis/compliance/rule-answer.ts";
import type { SchemaPaths } from "../../../analysis/query/subject.ts";
import { CONFIG_PREFIX } from "../../../services/resources/resource-documents.ts";
import { scopeDigest } from "../../inventory/devices/import/device-scope.ts";
import type { Fleet, FleetDevice } from "../queries/fleet-at.ts";
import { type DeviceAnswer, scanFleet } from "../queries/scan-fleet.ts";
import type { StoredRule } from "./stored-rules.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { Steps } from "../../../model/steps.ts";
import { FleetBudget } from "../../../services/documents/rules/rule-budget.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

export interface Judged extends JudgedDevice {
  readonly device: DeviceRecord;
  /** For a resource or list key that has a violation or a claim: the instance paths that make it up. */
  readonly subtrees: ReadonlyMap<string, readonly string[]>;
  /** Of a resource kind: the schema paths that its reading consulted. */
  readonly dependsOn?: SchemaPaths | undefined;
}

/** By device id, a revision since which the nodes in question are unchanged. */
type Written = ReadonlyMap<string, number>;

const NONE: Judged["subtrees"] = new Map();

/** Reports and the plan gate share the results. */
const JUDGED: CacheKind<Omit<Judged, "device">> = {
  name: "judged",
  bytes: (each) => judgedBytes(each) + (typeof each.dependsOn === "object" ? 75 * each.dependsOn.size : 0),
};

export function judgedBytes({ answer }: Pick<JudgedDevice, "answer">): number {
  return (
    300 *
    (1 + (answer.kind === "nodes" ? answer.violations.length + answer.undecided.length + answer.claims.length : 0))
  );
}

export class JudgedCache {
  readonly #context: CacheContext;
  readonly #closing: AbortSignal | undefined;

  constructor(context: CacheContext, closing?: AbortSignal) {
    this.#context = context;
    this.#closing = closing;
  }

  /** By device id: everything besides the rule that its result depends on. */
  async stamps(
    devices: readonly DeviceRecord[],
    revision: number,
    written?: Written,
  ): Promise<ReadonlyMap<string, string>> {
    const { store } = this.#context;
    const newest = written ?? (await store.newestRevisions());
    const definitions = await store.definitions({ revision });
    const stamps = new Map<string, string>();
    for (const {
      id,
      provider,
      profile,
      chosenProfile,
      providerConfigRef,
      providerOptions,
      firstModuleSet,
    } of devices) {
      const config =
        providerConfigRef && definitions.find(({ name }) => name === CONFIG_PREFIX + providerConfigRef)?.document;
      const state = Math.min(newest.get(id) ?? 0, revision);
      const scope = await scopeDigest(store, id);
      const skipped = providerOptions?.["skipReads"];
      const inputs = [id, state, provider, chosenProfile ?? profile, firstModuleSet, config, scope, skipped];
      stamps.set(id, JSON.stringify(inputs));
    }
    return stamps;
  }

  /** Reads nothing, so it is undefined unless that state of the device was judged before. */
  dependsOn(rule: StoredRule, profile: string | undefined, stamp: string | undefined): SchemaPaths | undefined {
    return this.#context.caches.get(JUDGED, cacheKey(rule, profile, stamp))?.dependsOn;
  }

  /**
   * In the order of the fleet. `stamps` has each of its devices. Those `next` rules that have the same subject are
   * evaluated on the same reading, and cached.
   */
  async judged(
    rule: StoredRule,
    fleet: Fleet,
    stamps: ReadonlyMap<string, string>,
    next: readonly StoredRule[] = [],
  ): Promise<readonly Judged[]> {
    const stopIfClosed = (): void => {
      this.#closing?.throwIfAborted();
    };
    stopIfClosed();
    const keyOf = ({ record, model, running }: FleetDevice, of = rule): string =>
      cacheKey(of, model?.profile?.name, stamps.get(record.id)) + (running?.stamp ?? "");
    const sharing = next.filter(({ subject }) => isDeepStrictEqual(subject, rule.subject));
    const found = new Map(
      fleet.devices.map((each) => [each, each.model && this.#context.caches.get(JUDGED, keyOf(each))]),
    );
    const unread = { ...fleet, devices: fleet.devices.filter((each) => found.get(each) === undefined) };
    const readers = new Map(
      unread.devices.flatMap(({ model }) => (model ? [[model, readerOf(rule.subject, model)] as const] : [])),
    );
    const budgets = new Map<StoredRule, FleetBudget>();
    const judgeAndKeep = async (of: StoredRule, answer: DeviceAnswer): Promise<Omit<Judged, "device">> => {
      const budget = getOrCreate(budgets, of, () => new FleetBudget());
      const judged = await inTurns(judge(of, answer, budget), stopIfClosed);
      // The reason of a device without a model names the revision.
      if (answer.device.model !== undefined && !budget.hasCutShort)
        this.#context.caches.set(JUDGED, keyOf(answer.device, of), judged);
      return judged;
    };
    for await (const answer of scanFleet(this.#context.store, unread, rule.subject, {
      readers,
      afterPause: stopIfClosed,
    })) {
      found.set(answer.device, await judgeAndKeep(rule, answer));
      for (const other of sharing)
        if (appliesTo(other, answer.device.record) && !this.#context.caches.get(JUDGED, keyOf(answer.device, other)))
          await judgeAndKeep(other, answer);
    }
    return [...found].flatMap(([{ record }, judged]) => (judged === undefined ? [] : [{ ...judged, device: record }]));
  }
}

function cacheKey({ document }: StoredRule, profile = "", stamp = ""): string {
  return `${document} ${profile} ${stamp}`;
}

function* judge(rule: StoredRule, found: DeviceAnswer, budget: FleetBudget): Steps<Omit<Judged, "device">> {
  yield;
  const { record, model } = found.device;
  const [gap = { reason: "not-evaluated", message: "not read" } as const] = found.gaps;
  const { answer } = yield* judgeDevice(
    rule,
    record,
    found.isRead && model ? ruleAnswer(found, model) : withoutAnswer(gap),
    budget,
  );
  const named = new Set(
    answer.kind === "nodes" ? [...answer.violations, ...answer.claims].map(({ path }) => path) : [],
  );
  const nodes = found.nodes.filter(({ path, subtrees }) => named.has(path) && subtrees[0] !== path);
  return {
    answer,
    dependsOn: found.dependsOn,
    subtrees: nodes.length === 0 ? NONE : new Map(nodes.map(({ path, subtrees }) => [path, subtrees])),
  };
}
