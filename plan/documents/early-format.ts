/**
 * Fits plan documents to the format of release 0.4.0, whose CLI refuses every member that it does not know.
 *
 * Each later member is listed here, as one of two kinds. `test/compat/plan-formats.test.ts` fails for one that is not.
 * - A note explains the plan, such as `/undone`. It is left out, and the plan means the same.
 * - A term is part of what is approved, such as `/cli`. A document that has one does not fit.
 */
import { type PutNotes, putNotes } from "./difference.ts";
import type { PlanHeader, PlanSection, PlannedInstance } from "./plan-document.ts";

/** Paths, in which `*` stands for each item of an array. */
interface LaterMembers {
  readonly notes: readonly string[];
  readonly terms: readonly string[];
}

const PUT_NOTES = Object.keys(putNotes.shape);

export const LATER_MEMBERS: Readonly<Record<"header" | "section", LaterMembers>> = {
  header: {
    notes: [
      ...PUT_NOTES.map((name) => `/${name}`),
      "/affected/*/file",
      "/affected/*/fileEdits",
      "/instances/*/renamedFrom",
    ],
    terms: ["/agent", "/test/port", "/procedure", "/window"],
  },
  section: {
    notes: [
      "/operations/*/causes/*/repair",
      "/operations/*/lines",
      "/findings/*/lines",
      "/deletedPrefixes",
      "/effects/*/filter",
    ],
    terms: ["/cli", "/credentials", "/state", "/effects/*/filter/mayOpen"],
  },
};

/** The notes that are kept beside a header in the early format. */
export type HeaderNotes = PutNotes & Pick<PlanHeader, "affected" | "instances">;

export function fitsEarlyFormat(document: PlanHeader | PlanSection): boolean {
  const { terms } = LATER_MEMBERS["operations" in document ? "section" : "header"];
  return !terms.some((path) => hasMember(document, stepsOf(path)));
}

export function earlyHeader(header: PlanHeader): PlanHeader {
  const instances = header.instances?.map(withRenameAsField);
  return withoutNotes({ ...header, ...(instances && { instances }) }, LATER_MEMBERS.header);
}

/** A section that does not fit stays complete. */
export function earlySection(section: PlanSection): PlanSection {
  if (!fitsEarlyFormat(section)) return section;
  const operations = section.operations.map((operation) => ({
    ...operation,
    causes: operation.causes.filter(({ kind }) => kind !== "implied"),
  }));
  return withoutNotes({ ...section, operations }, LATER_MEMBERS.section);
}

export function headerNotes(header: PlanHeader): HeaderNotes {
  const kept = ["affected", ...PUT_NOTES];
  // The list can be long, and only a rename changes it.
  if (header.instances?.some(({ renamedFrom }) => renamedFrom !== undefined)) kept.push("instances");
  return Object.fromEntries(Object.entries(header).filter(([name]) => kept.includes(name)));
}

function withRenameAsField(instance: PlannedInstance): PlannedInstance {
  const { service, renamedFrom, fields = [] } = instance;
  if (renamedFrom === undefined) return instance;
  return { ...instance, fields: [{ name: "name", before: renamedFrom, after: service }, ...fields] };
}

function withoutNotes<Document>(document: Document, { notes }: LaterMembers): Document {
  return notes.map(stepsOf).reduce<unknown>(withoutMember, document) as Document;
}

function stepsOf(path: string): readonly string[] {
  return path.split("/").slice(1);
}

function hasMember(value: unknown, [step, ...rest]: readonly string[]): boolean {
  if (value === undefined) return false;
  if (step === undefined) return true;
  if (Array.isArray(value)) return value.some((item) => hasMember(item, rest));
  return hasMember((value as Record<string, unknown>)[step], rest);
}

function withoutMember(value: unknown, [step = "", ...rest]: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((item) => withoutMember(item, rest));
  const { [step]: member, ...others } = value as Record<string, unknown>;
  if (member === undefined || rest.length === 0) return others;
  return { ...others, [step]: withoutMember(member, rest) };
}
