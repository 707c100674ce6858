/** Starts the server of the `postgres` project. */
import type { TestProject } from "vitest/node";
import { lacksPostgres, startPostgres } from "./server.ts";

declare module "vitest" {
  interface ProvidedContext {
    postgresUrl?: string;
  }
}

export async function setup(project: TestProject): Promise<(() => Promise<void>) | undefined> {
  if (lacksPostgres) return undefined;
  const postgres = await startPostgres();
  project.provide("postgresUrl", await postgres.createDatabase());
  return () => postgres.close();
}
