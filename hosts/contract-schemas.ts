/**
 * The JSON Schemas of the tendcf contract, as somebody else publishes them. They come from the folder that the caller
 * names; where they are at hand they decide about inputs and output.
 */
import type { AnySchemaObject, ErrorObject, ValidateFunction } from "ajv";
import { Ajv2020 } from "ajv/dist/2020.js";
import { type Result, failure, ok } from "../model/diagnostic.ts";
import { fault } from "./site-diagnostic.ts";

export const CONTRACT_DOCUMENTS = ["services", "roles", "launchd-writers", "goal-file"] as const;
export type ContractDocument = (typeof CONTRACT_DOCUMENTS)[number];

export interface ContractSchemas {
  /** What is wrong with a document, all of it; empty: it is valid. */
  errorsOf(document: ContractDocument, data: unknown): readonly ErrorObject[];
}

/** Errors that only say that another one, which is there too, counts. */
const SUMMARIES: ReadonlySet<string> = new Set(["if", "propertyNames"]);

/**
 * Takes every `*.schema.json` of the contract; they refer to one another by `$id`. Error `site-contract`: a text that is
 * no JSON Schema of 2020-12, or a schema that is missing.
 */
export function readContractSchemas(
  files: readonly { readonly name: string; readonly text: string }[],
): Result<ContractSchemas> {
  // Whether they are good schemas is their authors' matter; to prove it again would take as long as everything else.
  const ajv = new Ajv2020({ strict: false, validateSchema: false, allErrors: true, validateFormats: false });
  const ids = new Map<string, string>();
  for (const { name, text } of files) {
    try {
      const schema = JSON.parse(text) as AnySchemaObject;
      if (typeof schema.$id !== "string") throw new TypeError("it has no $id");
      ajv.addSchema(schema);
      ids.set(name.replace(/^.*\//, ""), schema.$id);
    } catch (error) {
      return unusable(`${name} is not a valid JSON Schema: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  const validators = new Map<ContractDocument, ValidateFunction>();
  for (const document of CONTRACT_DOCUMENTS) {
    const id = ids.get(`${document}.schema.json`);
    if (id === undefined) return unusable(`the contract has no ${document}.schema.json`);
    try {
      const validate = ajv.getSchema(id);
      if (validate !== undefined) validators.set(document, validate);
    } catch (error) {
      return unusable(`${document}.schema.json: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  return ok({
    errorsOf: (document, data) => {
      const validate = validators.get(document);
      if (validate === undefined || validate(data)) return [];
      const errors = validate.errors ?? [];
      const telling = errors.filter(({ keyword }) => !SUMMARIES.has(keyword));
      return telling.length > 0 ? telling : errors;
    },
  });
}

function unusable(message: string): Result<never> {
  return failure([fault("site-contract", message, { remedy: "name the root of a checkout of the contract" })]);
}
