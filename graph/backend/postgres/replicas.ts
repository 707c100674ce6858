import type { Database } from "./database.ts";

/**
 * The names of the replicas if no commit waits for any of them; a disconnected one is known by its slot. `sync_state`
 * is null for a role without `pg_monitor`, so the setting decides: while it names a replica, every commit waits.
 */
export async function asynchronousReplicas(database: Database): Promise<readonly string[]> {
  const rows = await database.query<{ name: string }>(
    "logs",
    `SELECT coalesce(application_name, slot_name || ' (disconnected)') AS name
     FROM pg_stat_replication FULL JOIN pg_replication_slots ON pid = active_pid
     WHERE current_setting('synchronous_standby_names') = '' AND slot_type IS DISTINCT FROM 'logical'
       AND application_name IS DISTINCT FROM 'pg_basebackup'
     ORDER BY name`,
  );
  return rows.map(({ name }) => name);
}
