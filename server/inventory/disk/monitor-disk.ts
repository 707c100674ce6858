/** The alert, metrics and readiness warning for the data directory's file system. */
import { Gauge } from "prom-client";
import type { Alert } from "../../../contract/api/system/views.ts";
import { type DiskSpace, mebibytes } from "../../../graph/disk/free-space.ts";
import type { Monitor } from "../../base/background/monitor.ts";

const GAUGES = [
  { name: "tenure_disk_free_bytes", field: "free", help: "Free space on the data directory's file system." },
  { name: "tenure_disk_warning_bytes", field: "warning", help: "Free space below which status warns." },
  { name: "tenure_disk_reserve_bytes", field: "reserve", help: "Free space below which no new work starts." },
] as const;

export function monitorDisk(monitor: Monitor, space: DiskSpace): void {
  monitor.alerts.add(() => diskAlerts(space));
  // Not a check: a load balancer would cut off the cancel, the prune and the workers' undo.
  monitor.readinessWarnings = () => diskAlerts(space).map(({ code }) => code);
  for (const { name, field, help } of GAUGES) {
    new Gauge({
      name,
      help,
      registers: [monitor.metrics],
      collect() {
        this.set(space.read()[field]);
      },
    });
  }
}

function diskAlerts(space: DiskSpace): readonly Alert[] {
  const { level, free, reserve, remedy } = space.read();
  const left = `${space.folder} has ${mebibytes(free)} of disk space left`;
  switch (level) {
    case "ok":
      return [];
    case "low": {
      const message = `${left}. Plans and drift checks stop below ${mebibytes(reserve)}`;
      return [{ code: "disk-low", severity: "warning", message, remedy }];
    }
    case "reserve": {
      const message = `${left}. Plans and drift checks need ${mebibytes(reserve)}; open transactions still finish`;
      return [{ code: "disk-reserve", severity: "error", message, remedy }];
    }
    case "full": {
      const message = `${left}. No outcome is recorded, and open transactions may be unable to confirm or undo`;
      return [{ code: "disk-full", severity: "error", message, remedy }];
    }
  }
}
