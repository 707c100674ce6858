import { Gauge, type Registry } from "prom-client";

export interface RoleMetrics {
  readonly leads: Gauge;
  readonly epoch: Gauge;
  readonly lag: Gauge;
}

export function roleMetrics(registry: Registry): RoleMetrics {
  const gauge = (name: string, help: string): Gauge => new Gauge({ name, help, registers: [registry] });
  return {
    leads: gauge("tenure_leader", "1 on the leader, 0 on a standby."),
    epoch: gauge("tenure_leader_epoch", "The epoch of the last leader that this server saw."),
    lag: gauge("tenure_standby_lag_seconds", "Time since this standby's graph last held the whole journal."),
  };
}

/** The leader's source replaces the one that it had as a standby. */
export function policiesDiffer(registry: Registry, differ: () => boolean): void {
  const name = "tenure_policies_differ";
  registry.removeSingleMetric(name);
  new Gauge({
    name,
    help: "1 if this server's policies, profiles or role settings are not the accepted ones.",
    registers: [registry],
    collect() {
      this.set(Number(differ()));
    },
  });
}
