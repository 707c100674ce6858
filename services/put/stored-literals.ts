/** A put stores no new secret in clear text. The literals that earlier releases have stored keep working. */
import serialize from "canonicalize";
import type { PreparedInstance } from "../compile/prepare-instances.ts";
import type { ServiceState } from "../desired-state.ts";
import { documentsOf } from "../instance-details.ts";
import { definitionsIn } from "../nested/parts.ts";
import { mapScalars } from "../review/parameter-secrets.ts";
import type { PutRequest } from "./put-request.ts";

/** By service, whether a secret may be given as a literal: its documents are unchanged, or one that it uses already has that text. */
export function storedLiterals(
  prepared: readonly PreparedInstance[],
  { writes, submission }: Pick<PutRequest, "writes" | "submission">,
  previous: ReadonlyMap<string, ServiceState>,
): ReadonlyMap<string, (text: string) => boolean> {
  const written = new Set(writes.map(({ document }) => document));
  function isStored(each: PreparedInstance, text: string): boolean {
    const { name, parametersJson, ownDefinition } = each.instance;
    const service = previous.get(name);
    const parameters = service?.parameters;
    const known = new Set((service === undefined ? [] : documentsOf(service)).map((document) => document.name));
    const used = ownDefinition === undefined ? definitionsIn(each) : [];
    const unchanged = used.filter(
      ({ document, definition }) =>
        !written.has(document) && (submission.isGuarded !== true || known.has(definition.name)),
    );
    if (unchanged.length === used.length && parameters === serialize(parametersJson)) return true;
    let isFound = false;
    const stored: unknown[] = [JSON.parse(parameters ?? "{}"), ...unchanged.map(({ definition }) => definition.json)];
    mapScalars(stored, (value) => (isFound ||= String(value) === text));
    return isFound;
  }
  return new Map(prepared.map((each) => [each.instance.name, (text) => isStored(each, text)]));
}
