import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { type ContractSchemas, readContractSchemas } from "../../../hosts/contract-schemas.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFile, unreadable } from "../../text-file.ts";

/** Reads the schemas from a checkout of the tendcf contract. */
export async function readContract(directory: string): Promise<ContractSchemas> {
  const schemas = join(directory, "schema");
  const names = await readdir(schemas).catch((error: unknown) => {
    throw unreadable(schemas, error);
  });
  const files = names.filter((name) => name.endsWith(".schema.json")).sort();
  const read = readContractSchemas(await Promise.all(files.map((name) => readTextFile(join(schemas, name)))));
  if (read.kind === "ok") return read.value;
  const message = `${directory} is not a usable checkout of the tendcf contract`;
  throw new CliError({ code: "site-contract", message, diagnostics: read.diagnostics });
}
