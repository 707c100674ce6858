import type { Logger } from "pino";
import type { Registry } from "prom-client";
import type { Readiness } from "../../contract/api/system/views.ts";
import { errorMessage } from "../../runtime/error-message.ts";

export interface Monitor {
  readonly metrics: Registry;
  /** Readiness checks by name. A check passes unless it throws, rejects, or returns "standby", which is not logged. */
  readonly checks: Map<string, () => unknown>;
}

/** The reason for a failure goes to the log only, because anyone may ask for readiness. */
export async function checkReadiness({ checks }: Monitor, logger: Logger): Promise<Readiness> {
  const results = await Promise.all(
    [...checks].map(async ([name, check]) => {
      try {
        return [name, (await check()) === "standby" ? "failed" : "ok"] as const;
      } catch (error) {
        logger.warn({ check: name, reason: errorMessage(error) }, "not ready");
        return [name, "failed"] as const;
      }
    }),
  );
  const isReady = results.every(([, result]) => result === "ok");
  return { status: isReady ? "ok" : "unavailable", checks: Object.fromEntries(results) };
}
