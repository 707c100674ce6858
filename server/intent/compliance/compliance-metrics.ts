/** No label names a device, so the number of series does not grow with the fleet. */
import { setTimeout as pause } from "node:timers/promises";
import { Gauge, type Registry } from "prom-client";
import type { GraphStore } from "../../../graph/store.ts";
import { type FleetCheck, countsOf } from "./check-fleet.ts";
import type { ComplianceChecks } from "./compliance-checks.ts";

const PATIENCE_MS = 500;

export function addComplianceMetrics(metrics: Registry, store: GraphStore, checks: ComplianceChecks): void {
  let scrape: Promise<FleetCheck | undefined> | undefined;
  // One answer for all gauges of a scrape. A slow check continues, and serves a later scrape.
  const latest = async (): Promise<FleetCheck | undefined> => {
    if (!store.graph.isAvailable()) return undefined;
    scrape ??= Promise.race([
      checks.current().catch(() => undefined),
      pause(PATIENCE_MS, undefined, { ref: false }).then(() => checks.latest),
    ]).finally(() => {
      scrape = undefined;
    });
    return scrape;
  };
  new Gauge({
    name: "tenure_compliance_results",
    help: "Devices by their result for a compliance rule.",
    labelNames: ["rule", "severity", "result"],
    registers: [metrics],
    async collect() {
      const check = await latest();
      this.reset();
      for (const { rule, results } of check?.rules ?? []) {
        const { pass, fail, unknown, notApplicable } = countsOf(results);
        for (const [result, count] of Object.entries({ pass, fail, unknown, "not-applicable": notApplicable }))
          this.labels(rule.name, rule.severity, result).set(count);
      }
    },
  });
  new Gauge({
    name: "tenure_compliance_waived",
    help: "Violations of a compliance rule that a waiver covers.",
    labelNames: ["rule", "severity"],
    registers: [metrics],
    async collect() {
      const check = await latest();
      this.reset();
      for (const { rule, results } of check?.rules ?? [])
        this.labels(rule.name, rule.severity).set(countsOf(results).waived);
    },
  });
  new Gauge({
    name: "tenure_compliance_revision",
    help: "The revision that the compliance metrics describe.",
    registers: [metrics],
    async collect() {
      const check = await latest();
      if (check === undefined) this.remove();
      else this.set(check.revision);
    },
  });
}
