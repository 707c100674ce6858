/** The way back to service after a loss of stored data. */
import type { Logger } from "pino";
import type { AcceptedLoss } from "../../../contract/api/system/views.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { storeList } from "../../../graph/documents/stored-list.ts";
import { ACCEPT_COMMAND, type Loss } from "../../../graph/losses/loss-log.ts";
import { createMutex } from "../../../graph/mutex.ts";
import { IN_SYNC } from "../../inventory/devices/device-views.ts";
import { recordCondition } from "../../inventory/devices/record-condition.ts";
import { forgetLostRevisions } from "../../base/stored/origins.ts";
import { inGroups } from "../../base/in-groups.ts";
import { conflict } from "../../base/request-error.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { rollbackDeadline } from "../../inventory/transactions/device-progress.ts";
import { revokeAllTokens } from "../../base/identity/tokens.ts";
import { redoAdvice } from "./loss-alert.ts";
import { afterLoss, handOverPlan } from "./lost-plans.ts";
import { noticePlanAhead } from "./workflow-ahead.ts";
import { OPEN_PLAN_STATES } from "../../../contract/plan-state.ts";
import { pendingChangeLines } from "./pending-changes.ts";

const NOT_READ = {
  type: IN_SYNC,
  status: "unknown",
  reason: "DataLost",
  message: "not read since data was lost",
} as const;

export class LossService {
  readonly #context: RequestContext;
  readonly #logger: Logger;
  readonly #mutex = createMutex();
  #hasComparedPlans = false;

  constructor(context: RequestContext, logger: Logger) {
    this.#context = context;
    this.#logger = logger;
  }

  /** Call it before the API is served. Returns the function that stops it. */
  async start(): Promise<() => Promise<void>> {
    const { store, tasks } = this.#context;
    if (store.losses.unaccepted?.restoredBy !== undefined) await this.#advance();
    const task = tasks.start("data-loss", () => this.#advance());
    return () => task.stop();
  }

  /** Finds a loss after a start, reports a new one, and does what an acceptance has left to do. */
  #advance(): Promise<void> {
    const { store, temporal } = this.#context;
    return this.#mutex.run(async () => {
      await store.graph.opened;
      await this.#report();
      const loss = store.losses.unaccepted;
      if (loss?.restoredBy !== undefined) await this.#accept(loss, loss.restoredBy, "by restoring a backup");
      else if (!this.#hasComparedPlans)
        for (const view of await store.plans(OPEN_PLAN_STATES)) await noticePlanAhead(store, temporal, view);
      this.#hasComparedPlans = true;
      await this.#checkDevices();
    });
  }

  accept(actor: string, comment: string | undefined, keepsTokens?: true): Promise<AcceptedLoss> {
    return this.#mutex.run(async () => {
      const loss = this.#context.store.losses.unaccepted;
      if (loss === undefined) throw conflict("wrong-state", "no loss of data is waiting to be accepted");
      await this.#report();
      const plans = await this.#accept({ ...loss, keepsTokens }, actor, comment);
      const pending = await pendingChangeLines(this.#context.store);
      const advice = redoAdvice(this.#context.store, keepsTokens);
      return { lost: loss.evidence, advice, plans, pending, run: await this.#checkDevices() };
    });
  }

  /** Ends the pause after a restore. Safe to repeat. */
  async resume(): Promise<{ readonly wasPaused: boolean }> {
    const { losses } = this.#context.store;
    const wasPaused = losses.isPaused;
    if (wasPaused) await losses.update({ isPaused: false });
    return { wasPaused };
  }

  async #report(): Promise<void> {
    const { losses, audit } = this.#context.store;
    const { evidence, audited, restoredBy } = losses.unaccepted ?? {};
    if (evidence === undefined || audited) return;
    if (restoredBy === undefined)
      this.#logger.error({ evidence }, `stored data was lost; changes are refused until: ${ACCEPT_COMMAND}`);
    await audit.record({ action: "store.loss", result: "failed", detail: evidence.join("; ") });
    await losses.update({ audited: true });
  }

  /** Each step is safe to repeat, and the last one ends the refusal of changes. Returns the plans that were open. */
  async #accept(loss: Loss, actor: string, detail: string | undefined): Promise<readonly string[]> {
    const { store, timing } = this.#context;
    const { noticed } = loss;
    if (loss.keepsTokens !== true) await this.#revokeTokens(actor);
    const open = await store.plans(OPEN_PLAN_STATES);
    const plans = [...new Set([...(loss.plans ?? []), ...open.map(({ plan }) => plan.plan)])];
    await store.losses.update({ plans });
    await this.#endWorkflows(plans);
    await forgetLostRevisions(store);
    await inGroups(await this.#importedDevices(), (id) => recordCondition(store, { id, ...NOT_READ }));
    for (const view of open) await handOverPlan(this.#context, view, { actor, noticed });
    await inGroups(store.transactions.list(), (record) => {
      // The journal uses the numbers of lost records again.
      const openedAfter = record.openedAfter && Math.min(record.openedAfter, store.journal.last.n);
      return store.transactions.replace({ ...afterLoss(record, noticed), openedAfter });
    });
    const { waiters, holders } = store.locks.list();
    for (const { request } of [...waiters, ...holders])
      if (store.transactions.find(request.request) === undefined) await store.locks.reap(request.request);
    await store.audit.record({ action: "store.accept-loss", result: "ok", actor, detail });
    // A plan that is lost whole may have commits pending, so the check is repeated when they have rolled back.
    const checksDue = loss.restoredBy === undefined ? [noticed, rollbackDeadline(timing, noticed)] : [];
    await store.losses.update({ accepted: Date.now(), acceptedAfter: store.journal.last.n, checksDue });
    return plans;
  }

  /** The lost data may have revoked any of them. */
  async #revokeTokens(actor: string): Promise<void> {
    const { users, audit } = this.#context.store;
    await inGroups(await revokeAllTokens(users), ({ id, user }) =>
      audit.record({
        action: "token.revoke",
        result: "ok",
        actor,
        subject: user,
        detail: `${id}, after a loss of data`,
      }),
    );
  }

  /** Every running workflow may rely on lost data. Temporal's list can lag, so those that the store knows are added. */
  async #endWorkflows(plans: readonly string[]): Promise<void> {
    const { store, temporal } = this.#context;
    const transactions = store.transactions
      .list()
      .flatMap(({ transaction, host }) => [
        host ?? workflowId.applyTransaction(transaction),
        workflowId.recoverTransaction(transaction),
      ]);
    const ofPlans = [workflowId.planAndApply, workflowId.applyTransaction, workflowId.rollOut].flatMap((id) =>
      plans.map(id),
    );
    const all = new Set([...ofPlans, ...transactions, ...(await temporal.running())]);
    await inGroups([...all], (id) => temporal.terminate(id, "Tenure lost stored data"));
  }

  /** Starts a drift check if one is due. Recovery reads the devices of open transactions. */
  async #checkDevices(): Promise<string | undefined> {
    const { store, temporal } = this.#context;
    const { checksDue = [] } = store.losses.latest ?? {};
    const due = checksDue.filter((time) => time <= Date.now()).at(-1);
    if (due === undefined) return undefined;
    const ids = (await this.#importedDevices()).filter((id) => store.transactions.unresolved(id) === undefined);
    const submission = `loss-${String(due)}`;
    const id = ids.length === 0 ? undefined : workflowId.checkDrift(submission);
    const input = { submission, devices: await storeList(store, ids), actor: "tenure" };
    if (id !== undefined) await temporal.start({ workflow: "checkDrift", id, input, reuse: "once" });
    await store.losses.update({ checksDue: checksDue.filter((time) => time > due) });
    return id;
  }

  async #importedDevices(): Promise<readonly string[]> {
    const { store } = this.#context;
    const imported = await store.newestRevisions();
    return (await store.devices()).flatMap(({ id }) => (imported.has(id) ? id : []));
  }
}
