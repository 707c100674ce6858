import type { Alert } from "../../../contract/api/system/views.ts";
import type { Backend } from "../../../graph/backend/backend.ts";
import { errorMessage } from "../../../runtime/error-message.ts";

export async function replicaAlerts(backend: Backend): Promise<readonly Alert[]> {
  try {
    const replicas = await backend.asynchronousReplicas();
    if (replicas.length === 0) return [];
    return [
      {
        code: "replicas-asynchronous",
        severity: "warning",
        message:
          "No PostgreSQL replica is synchronous, so a database failover can lose plans, approvals and changes to users",
        details: replicas.map((name) => `replica ${name}`),
        remedy: "set synchronous_standby_names in PostgreSQL, or synchronous_mode in Patroni",
      },
    ];
  } catch (error) {
    const message = `Cannot check whether PostgreSQL's replicas are synchronous: ${errorMessage(error)}`;
    const remedy = "let Tenure's database user read pg_stat_replication and pg_replication_slots";
    return [{ code: "replicas-unknown", severity: "warning", message, remedy }];
  }
}
