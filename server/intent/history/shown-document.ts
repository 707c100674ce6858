/** A document for a user. Redacting it would break its digest, so one that may hold a literal secret is refused. */
import { entriesOf } from "../../../services/discovery/document-text.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { hadClearSecrets } from "../../inventory/secrets/exposed-secrets.ts";
import { isDeepStrictEqual } from "node:util";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { items, member, nestedNames } from "../../../services/review/stored-json.ts";
import { forbidden } from "../../base/identity/caller.ts";
import { badRequest, notFound } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { storedSecretsIn, withoutLiterals } from "../services/hidden-literals.ts";
import { redactedParameters, shownParameters } from "../services/hidden-parameters.ts";

/** Each document with files, parameters or rules has such a member. Large configurations are not parsed without need. */
const SUSPECT = /"(?:files|parameters|kind)":/u;

export async function shownDocument(context: ServerContext, given: string, mayExport = false): Promise<string> {
  const { store } = context;
  const digest = await wholeDigest(context, given.toLowerCase());
  const text = await store.documents.getText(digest);
  const hasLiteral = SUSPECT.test(text) && (await mayHoldSecret(context, digest, parsed(text)));
  if (!hasLiteral && (mayExport || !(await hasStoredSecret(context, text)))) return text;
  throw forbidden(
    `document ${digest} may hold a literal secret, and is not shown`,
    "tenure plan show, tenure service show or tenure definition show",
  );
}

/** The content of a read, unless it has a secret in clear text. */
export async function shownContent(context: ServerContext, text: string, mayExport: boolean): Promise<string> {
  if (mayExport || !(await hasStoredSecret(context, text))) return text;
  throw forbidden("this read holds a secret in clear text, and is not shown", "tenure show DEVICE --running");
}

/** A plan, a goal or a read from before a secret rule. The last two are data trees, which have no `format`. */
async function hasStoredSecret(context: ServerContext, text: string): Promise<boolean> {
  if (!(await hadClearSecrets(context))) return false;
  const json = parsed(text);
  // The header of a plan quotes the parameters that give the values of its sections.
  for (const [, digest] of items(member(json, "instances")).length > 0 ? entriesOf(member(json, "sections")) : []) {
    const section = await unlessPruned(context.read(String(digest)));
    if (section !== undefined && (await hasStoredSecret(context, section))) return true;
  }
  const values = member(json, "format") === undefined ? { value: json } : json;
  return (await storedSecretsIn(context, values)).length > 0;
}

async function wholeDigest({ store }: ServerContext, given: string): Promise<string> {
  if (!/^[0-9a-f]{12,63}$/u.test(given)) return given;
  const found: string[] = [];
  for await (const { name } of store.documents.list(given)) found.push(name);
  const [only, second] = found;
  if (only === undefined) throw notFound("unknown-document", `no document's digest starts with ${given}`);
  if (second !== undefined) throw badRequest(`several digests start with ${given}; give more digits`);
  return only;
}

async function mayHoldSecret(context: ServerContext, digest: string, json: unknown): Promise<boolean> {
  const { store } = context;
  switch (member(json, "format")) {
    case "tenure-submission/1":
      return items(member(json, "files")).length > 0;
    case "tenure-snapshot-services/1":
      return true;
    case "tenure-revision/1": {
      const hidden = await redactedParameters(context);
      for (const write of (json as RevisionBody).services)
        if (write.kind === "put" && (await shownParameters(hidden, write)).secrets.length > 0) return true;
      return !(await store.documents.isInClear(digest));
    }
    case undefined:
      // The row of a service that is too long for the graph database.
      if (typeof member(json, "parameters") === "string") return true;
      // The definitions that it nests may have been submitted with it, and differ from the stored ones.
      if (nestedNames(json).length > 0 && !(await store.documents.isInClear(digest))) return true;
      return member(json, "kind") !== undefined && !isDeepStrictEqual(json, await withoutLiterals(context, json));
    default:
      return false;
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
