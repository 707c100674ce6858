/** Writes an audit entry, and so a webhook event, once for each change that comes to need a person, or is dropped. */
import { join } from "node:path";
import { type SavedValue, openSavedValue } from "../../../graph/disk/saved-value.ts";
import { changeReader } from "../../delivery/plans/lifecycle/change-views.ts";
import { unfinishedChanges } from "../../delivery/plans/lifecycle/unfinished-changes.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { announceIfDropped, partialPlans } from "./dropped-changes.ts";
import { NEEDS_APPROVAL, planEventType } from "./plan-event.ts";
import { type Need, readNeeds } from "./read-needs.ts";
import type { RunningWebhooks } from "./start-webhooks.ts";

/** A stored format. It has no list while the server has no webhook. */
interface Announced {
  readonly needs?: readonly string[];
  /** The partial plans of the last look. */
  readonly partial?: readonly string[];
}

/** A status also changes with the clock. */
const IDLE_MS = 60_000;

/** Returns the function that stops it. */
export async function watchNeeds(context: RequestContext, webhooks: RunningWebhooks): Promise<() => Promise<void>> {
  const { store, tasks } = context;
  const saved = await openSavedValue<Announced>(store.claim.files, join(store.paths.access, "announced.jsonl"), {});
  if (webhooks.queues.length === 0) {
    await saved.save({});
    return saved.close;
  }
  const announcer = new NeedAnnouncer(context, saved);
  const task = tasks.start("needed-people", async () => {
    if (!store.graph.isAvailable()) return;
    await webhooks.positioned;
    await announcer.look();
  });
  return async () => {
    await task.stop();
    await saved.close();
  };
}

class NeedAnnouncer {
  readonly #context: RequestContext;
  readonly #saved: SavedValue<Announced>;
  #announced: Set<string> | undefined;
  /** The new needs of the last look, each with the end of the audit log from before it arose. */
  #seenOnce: ReadonlyMap<string, number> = new Map();
  #last: { readonly auditEnd: number; readonly position: string; readonly time: number } | undefined;
  #isSettled = false;
  #partial: readonly string[];

  constructor(context: RequestContext, saved: SavedValue<Announced>) {
    this.#context = context;
    this.#saved = saved;
    this.#announced = saved.found.needs && new Set(saved.found.needs);
    this.#partial = saved.found.partial ?? [];
  }

  async look(): Promise<void> {
    const { store } = this.#context;
    const time = Date.now();
    const position = [store.journal.last.n, (await store.planIndex()).version].join();
    const isSame = position === this.#last?.position && Math.abs(time - this.#last.time) < IDLE_MS;
    if (isSame && this.#isSettled) return;
    const auditEnd = await store.audit.catchUp();
    const unfinished = await unfinishedChanges(this.#context, changeReader(this.#context));
    const partial = new Set(partialPlans(unfinished));
    for (const plan of this.#partial) if (!partial.has(plan)) await announceIfDropped(this.#context, plan);
    this.#partial = [...partial];
    await this.#announceNew(await readNeeds(this.#context, unfinished), this.#last?.auditEnd ?? auditEnd);
    this.#last = { auditEnd, position, time };
    // Readers see a record a moment after the journal has it, so each position gets a second look.
    this.#isSettled = isSame && this.#seenOnce.size === 0;
  }

  /** A need counts when two looks in a row find it, because one step of a change is several records. */
  async #announceNew(needs: readonly Need[], auditEnd: number): Promise<void> {
    const present = new Set(needs.map(keyOf));
    // The first webhook gets no earlier events.
    const announced = new Set([...(this.#announced ?? present)].filter((key) => present.has(key)));
    const seenOnce = new Map<string, number>();
    this.#announced = announced;
    for (const need of needs.filter((each) => !announced.has(keyOf(each)))) {
      const since = this.#seenOnce.get(keyOf(need));
      if (since === undefined || need.isEarly) {
        seenOnce.set(keyOf(need), since ?? auditEnd);
        continue;
      }
      await this.#announce(need, since);
      announced.add(keyOf(need));
    }
    this.#seenOnce = seenOnce;
    await this.#saved.save({ needs: [...announced], partial: this.#partial });
  }

  async #announce({ action, plan, cause, toldBy }: Need, since: number): Promise<void> {
    const { audit } = this.#context.store;
    for await (const entry of audit.before()) {
      if (entry.id <= since) break;
      const isFailure = entry.result === "failed" && planEventType(entry) !== undefined;
      if (isFailure && toldBy.includes(entry.subject ?? "")) return;
    }
    await audit.record({ action, result: action === NEEDS_APPROVAL ? "ok" : "failed", subject: plan, detail: cause });
  }
}

function keyOf({ action, plan }: Need): string {
  return `${action} ${plan}`;
}
