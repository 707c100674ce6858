import type { Logger } from "pino";
import { Registry } from "prom-client";
import type { Alert, Readiness } from "../../../contract/api/system/views.ts";
import { errorMessage } from "../../../runtime/error-message.ts";

export interface Monitor {
  readonly metrics: Registry;
  /** Readiness checks by name. A check passes unless it throws, rejects, or returns "standby", which is not logged. */
  readonly checks: Map<string, () => unknown>;
  /** The sources of the alerts that `tenure status` shows first. */
  readonly alerts: Set<() => readonly Alert[] | Promise<readonly Alert[]>>;
  /** Alert codes that readiness reports without failing. */
  readinessWarnings?: () => readonly string[];
}

export function emptyMonitor(): Monitor {
  return { metrics: new Registry(), checks: new Map(), alerts: new Set() };
}

export async function currentAlerts({ alerts }: Monitor): Promise<readonly Alert[]> {
  const all = await Promise.all([...alerts].map(async (source) => source()));
  return all.flat().sort((a, b) => Number(b.severity === "error") - Number(a.severity === "error"));
}

/** The reason for a failure goes to the log only, because anyone may ask for readiness. */
export async function checkReadiness({ checks, readinessWarnings }: Monitor, logger: Logger): Promise<Readiness> {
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
  const warnings = readinessWarnings?.() ?? [];
  return {
    status: isReady ? "ok" : "unavailable",
    checks: Object.fromEntries(results),
    ...(warnings.length > 0 && { warnings }),
  };
}
