/** The only table that a server writes without leading. It informs people, and no decision depends on it. */
import type { StandbyNotice, Standbys } from "../backend.ts";
import type { Database } from "./database.ts";
import { hasTables } from "./tables.ts";

const CREATE = `DO $$ BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('tenure_tables'));
  CREATE TABLE IF NOT EXISTS tenure_standbys (server text PRIMARY KEY, notice jsonb NOT NULL, expires timestamptz NOT NULL);
END $$`;

export function standbysOf(database: Database): Standbys {
  const hasTable = (): Promise<boolean> => hasTables(database, ["tenure_standbys"]);
  return {
    async announce(notice, validMs) {
      if (!(await hasTable())) await database.query("logs", CREATE);
      await database.query(
        "logs",
        `WITH expired AS (DELETE FROM tenure_standbys WHERE expires < now() - interval '1 day' AND server <> $1)
         INSERT INTO tenure_standbys VALUES ($1, $2, now() + $3 * interval '1 millisecond')
         ON CONFLICT (server) DO UPDATE SET notice = excluded.notice, expires = excluded.expires`,
        [notice.server, JSON.stringify(notice), validMs],
      );
    },
    async list() {
      if (!(await hasTable())) return [];
      const current = "SELECT notice FROM tenure_standbys WHERE expires > now() ORDER BY server";
      return (await database.query<{ notice: StandbyNotice }>("logs", current)).map(({ notice }) => notice);
    },
  };
}
