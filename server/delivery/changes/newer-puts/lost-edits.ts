/**
 * An edited file replaces the whole stored document. It must not undo a newer put in a field that it leaves as it was.
 *
 *     last applied   file                 stored    result
 *     vlan 10        vlan 10, mtu 9000    vlan 20   refused
 *     vlan 10        vlan 20, mtu 9000    vlan 20   put, as after a pull
 *     vlan 10        vlan 30              vlan 20   put, with a warning
 */
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import { documentFields } from "../../../../services/documents/document-edits.ts";
import type { InstanceDocument } from "../../../../services/documents/document-types.ts";
import type { Explanation } from "../../../../services/ownership/explanation.ts";
import { type DataMap, isSameData, writtenData } from "../../../../services/pull/data/document-data.ts";
import { type Versions, mergeData } from "../../../../services/pull/data/merge-data.ts";
import { type SubmissionOptions, repairHint } from "../../../../services/put/put-request.ts";
import { refusal } from "../../../inventory/compile-context.ts";
import type { UnfiledDiagnosticCode } from "./unfiled-services.ts";

export interface LostEdit {
  readonly file: InstanceDocument;
  readonly decision: RevisionFacts;
  /** The commands that can give the file that edit. A pull needs a record of the service's directory. */
  readonly sources: readonly ("pull" | "export")[];
}

interface Documents {
  /** Undefined if the history was pruned. */
  readonly applied: InstanceDocument | undefined;
  readonly file: InstanceDocument;
  readonly stored: InstanceDocument;
}

/** Whether a pull would edit the file. */
export function lacksNewerPut({ applied, file, stored }: Documents): boolean {
  return lacksField({ base: applied && dataOf(applied), file: dataOf(file), desired: dataOf(stored) });
}

export function lacksField(versions: Versions): boolean {
  const merged = mergeData(versions, (conflict) => conflict.file);
  return !isSameData(merged, versions.file);
}

function dataOf(document: InstanceDocument): DataMap {
  return writtenData(JSON.stringify(documentFields(document)));
}

const UNWRITTEN: readonly Explanation["kind"][] = ["taken", "kept", "missing", "relinked", "left-alone"];

/** A file that changes no configuration passes: a pull may have given it an override in place of the newer put's value. */
export function refuseLostEdits(
  submission: SubmissionOptions,
  lost: readonly LostEdit[],
  explanations: readonly Explanation[],
): void {
  if (lost.length === 0) return;
  const writers = new Set(
    explanations.flatMap((each) => ("service" in each && !UNWRITTEN.includes(each.kind) ? each.service : [])),
  );
  const errors = lost.filter(({ file }) => writers.has(file.name)).map((each) => lostEditError(submission, each));
  if (errors.length > 0) throw refusal(errors);
}

function lostEditError(
  submission: SubmissionOptions,
  { file: { name, position }, decision, sources }: LostEdit,
): Diagnostic<UnfiledDiagnosticCode> {
  const ways = {
    pull: "with tenure pull DIR",
    export: `from the output of tenure service export ${name} --out NEW_DIR`,
  };
  const how = sources.map((source) => ways[source]).join(", or ");
  const remedy = `add that change to the file ${how}; to undo it, ${repairHint(submission, name)}`;
  return notPulled(`service ${name}`, position, decision, remedy);
}

export function notPulled(
  document: string,
  position: InstanceDocument["position"],
  { revision, author }: RevisionFacts,
  remedy: string,
): Diagnostic<UnfiledDiagnosticCode> {
  const by = author === undefined ? "" : ` by ${author}`;
  return {
    code: "not-pulled",
    severity: "error",
    message: `${document} was changed in revision ${revision}${by}, and its file would undo that`,
    places: [{ kind: "source", position }],
    remedy,
  };
}
