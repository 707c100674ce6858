/** Writes an audit entry, and so a webhook event, when an origin's status changes. */
import { join } from "node:path";
import type { AuditEvent } from "../../../contract/api/identity/views.ts";
import { originStateText } from "../../../plan/text/origin-text.ts";
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { type FoldedLog, openFoldedLog } from "../../../graph/disk/folded-log.ts";
import type { GraphStore } from "../../../graph/store.ts";

/** A stored format. */
interface Announced {
  readonly origin: string;
  readonly digest: string;
}

const MAX_NAMED = 20;

export class Announcer {
  readonly #store: GraphStore;
  readonly #seen = new Map<string, string>();
  #log: FoldedLog<readonly Announced[], Announced> | undefined;

  constructor(store: GraphStore) {
    this.#store = store;
  }

  /** A status counts when two calls in a row have it, because a plan ends in several writes. Calls must not overlap. */
  async announce(status: OriginStatus, isProvisional: boolean): Promise<void> {
    const { origin, applied, unapplied, changedServices, changedDefinitions } = status;
    const names = [
      applied?.commit.id,
      unapplied.map(({ commit }) => commit.id),
      [...changedServices, ...changedDefinitions].map(({ name }) => name),
    ];
    const digest = digestOf(JSON.stringify([originStateText(status), names]));
    const isRunning = unapplied.some(({ state }) => state === PlanState.planning || state === PlanState.applying);
    const isSettled = this.#seen.get(origin) === digest && !isRunning && !isProvisional;
    this.#seen.set(origin, digest);
    if (!isSettled) return;
    const { paths, claim, audit } = this.#store;
    this.#log ??= await openFoldedLog<readonly Announced[], Announced>({
      path: join(paths.access, "origins-announced.jsonl"),
      name: "log of announced origins",
      files: claim.files,
      empty: [],
      apply: (table, event) => [...table.filter((each) => each.origin !== event.origin), event],
      lazy: true,
    });
    if (this.#log.table.some((each) => each.origin === origin && each.digest === digest)) return;
    await audit.record(auditEvent(status));
    await this.#log.record(() => ({ origin, digest }));
  }

  async close(): Promise<void> {
    await this.#log?.close();
  }
}

function auditEvent(status: OriginStatus): AuditEvent {
  const { origin, state, applied, unapplied, changedServices, changedDefinitions } = status;
  const last = applied ? `last applied commit ${shortCommit(applied.commit.id)}` : "no commit was applied";
  return {
    action: "origin.changed",
    result: "ok",
    subject: origin,
    detail: `${originStateText(status)}; ${last}`,
    origin: {
      state,
      commit: applied?.commit.id,
      unappliedCount: unapplied.length,
      unapplied: unapplied.slice(0, MAX_NAMED).map(({ commit }) => commit.id),
      serviceCount: changedServices.length,
      services: changedServices.slice(0, MAX_NAMED).map(({ name }) => name),
      definitions: changedDefinitions.slice(0, MAX_NAMED).map(({ name }) => name),
    },
  };
}
