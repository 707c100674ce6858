import { sql } from "./server.ts";

const TABLES = ["tenure_leader", "tenure_chunks", "tenure_writes"];

/** Copies Tenure's tables. The returned function takes the database back to that copy. */
export async function snapshot(url: string) {
  await sql(
    url,
    TABLES.map((name) => `DROP TABLE IF EXISTS old_${name}; CREATE TABLE old_${name} AS TABLE ${name}`).join(";"),
  );
  return () => sql(url, TABLES.map((name) => `DELETE FROM ${name}; INSERT INTO ${name} TABLE old_${name}`).join(";"));
}
