/** Keeps one device subscribed, and reconnects with back-off. */
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import type { SubscriptionReport } from "../../../contract/api/workers/requests.ts";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import { ProviderError, ProviderErrorCode } from "../../../providers/error.ts";
import type { ConfigEvent } from "../../../providers/subscribe.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { SUSPENDED_FIELD } from "../../../contract/suspension.ts";
import { reportedText } from "../reported-facts.ts";

export type Subscribe = (device: string, signal: AbortSignal) => AsyncIterable<ConfigEvent>;

const MAX_BACKOFF_MS = 300_000;
/** Repeated logins with a wrong password would lock the account. */
const REFUSED_BACKOFF_MS = 3_600_000;
/** A subscription that ends sooner counts as another failure. */
const STABLE_MS = 60_000;

const UNSUPPORTED: ReadonlySet<unknown> = new Set([
  ProviderErrorCode.CapabilityMissing,
  ProviderErrorCode.DeviceRejected,
]);

export class DeviceSubscription {
  readonly version: string;
  readonly #stop = new AbortController();
  #report: SubscriptionReport;

  constructor(device: string, version: string, subscribe: Subscribe) {
    this.version = version;
    this.#report = { device, state: "connecting" };
    void this.#run(subscribe, this.#stop.signal);
  }

  get report(): SubscriptionReport {
    return this.#report;
  }

  stop(): void {
    this.#stop.abort();
  }

  async #run(subscribe: Subscribe, signal: AbortSignal): Promise<void> {
    const { device } = this.#report;
    for (let failures = 0; !signal.aborted; failures++) {
      let since = Infinity;
      try {
        for await (const event of subscribe(device, signal)) {
          const user = event.kind === "changed" ? event.user : undefined;
          if (event.kind === "subscribed") since = performance.now();
          // A new subscription is an event too: the device may have changed while there was none.
          this.#report = {
            device,
            state: "subscribed",
            lastEvent: randomUUID(),
            ...(user !== undefined && { changedBy: reportedText(user) }),
          };
        }
        throw new Error("the subscription ended");
      } catch (error) {
        if (performance.now() - since > STABLE_MS) failures = 0;
        const { state, delayMs } = retryAfter(error, { failures, wasSubscribed: since !== Infinity });
        this.#report = { ...this.#report, state, error: cutText(errorMessage(error), 300) };
        await pause(delayMs * (0.75 + Math.random() / 2), undefined, { signal }).catch(() => undefined);
      }
    }
  }
}

export function retryAfter(
  error: unknown,
  { failures, wasSubscribed }: { readonly failures: number; readonly wasSubscribed: boolean },
): { readonly state: SubscriptionReport["state"]; readonly delayMs: number } {
  const code = error instanceof ProviderError && !wasSubscribed ? error.code : undefined;
  if (UNSUPPORTED.has(code)) return { state: "unsupported", delayMs: REFUSED_BACKOFF_MS };
  const wasNotTried =
    error instanceof ProviderError && error.details.some(({ fieldPath }) => fieldPath === SUSPENDED_FIELD);
  if (code === ProviderErrorCode.AuthenticationFailed && !wasNotTried)
    return { state: "retrying", delayMs: REFUSED_BACKOFF_MS };
  return { state: "retrying", delayMs: Math.min(1000 * 2 ** failures, MAX_BACKOFF_MS) };
}
