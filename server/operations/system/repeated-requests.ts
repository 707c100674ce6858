/** A request for a change that is sent twice, by a double click or after a lost reply, makes one change. */
import { LRUCache } from "lru-cache";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { isUndecided } from "../../../plan/lifecycle/change.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

interface Answered {
  readonly reply: StartedSubmission;
  /** That of desired state when it arrived. */
  readonly revision: number;
  readonly time: number;
}

const KEPT_MS = 10 * 60_000;

export class RepeatedRequests {
  readonly #context: Pick<RequestContext, "store" | "temporal">;
  readonly #requests = new LRUCache<string, Promise<Answered>>({ max: 10_000 });

  constructor(context: Pick<RequestContext, "store" | "temporal">) {
    this.#context = context;
  }

  /**
   * Gives the reply to the earlier request with this identity, while its change has not started. Otherwise calls `start`.
   * Without a key of its sender, a request that follows another revision asks for a new plan.
   */
  once(identity: string, hasKey: boolean, start: () => Promise<StartedSubmission>): Promise<StartedSubmission> {
    const earlier = this.#requests.get(identity);
    const answered = this.#answer(earlier, hasKey, start);
    this.#requests.set(identity, answered);
    return answered.then(({ reply }) => reply);
  }

  async #answer(
    earlier: Promise<Answered> | undefined,
    hasKey: boolean,
    start: () => Promise<StartedSubmission>,
  ): Promise<Answered> {
    const first = await earlier?.catch(() => undefined);
    const revision = await this.#context.store.currentRevision();
    const isRecent = first !== undefined && performance.now() - first.time < KEPT_MS;
    if (isRecent && (hasKey || first.revision === revision) && (await this.#isOpen(first.reply))) return first;
    return { reply: await start(), revision, time: performance.now() };
  }

  async #isOpen({ plan, run }: StartedSubmission): Promise<boolean> {
    const { store, temporal } = this.#context;
    const view = await store.plan(plan);
    return view === undefined ? (await temporal.state(run))?.kind === "running" : isUndecided(view);
  }
}
