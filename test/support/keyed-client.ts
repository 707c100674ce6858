/** A Temporal client with the payload key of a data directory, as its server has one. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Client, Connection } from "@temporalio/client";
import { encryptCalls } from "../../runtime/temporal/payloads/client-calls.ts";
import { PayloadCodec } from "../../runtime/temporal/payloads/payload-codec.ts";
import type { Site } from "./pipeline-site.ts";

export function codecOf(folder: string): PayloadCodec {
  return new PayloadCodec(JSON.parse(readFileSync(join(folder, "access", "payload-key.json"), "utf8")));
}

/** It is closed with the site. */
export function keyedClient(site: Site): Client {
  const connection = Connection.lazy({ address: site.temporal.address });
  site.atEnd(() => connection.close());
  encryptCalls(connection.workflowService, codecOf(site.folder));
  return new Client({ connection });
}
