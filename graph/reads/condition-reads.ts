import { conditionId } from "../apply/forms.ts";
import type { ConditionEntry, Subject } from "../journal/record.ts";
import * as statements from "../statements/reads.ts";
import type { Reader, Recorded } from "./reader.ts";
import type { StoredCondition } from "../catalog/catalog.ts";
import { type Moment, UNNUMBERED } from "../plans/plan-view.ts";

/**
 * Whether a condition speaks of its subject as it is now. `{ revision }`: it was found on that revision, the subject
 * was written since, and what it says is history. A condition that names no revision (paused, reachable) is about the
 * subject whatever its content, and is current.
 */
export type Describes = "current" | { readonly revision: number };

export interface ConditionView extends ConditionEntry, Recorded {
  readonly describes: Describes;
  /** The number of the record that found it. Snapshots of releases up to 0.14 lack it. */
  readonly record?: number;
}

/** Compares it with an event of a plan. Conditions and plans without a number are older than all that have one. */
export function isFoundAfter({ record = UNNUMBERED, time }: ConditionView, event: Moment): boolean {
  return record === UNNUMBERED && event.record === UNNUMBERED ? time >= event.time : record > event.record;
}

/** What is the matter: conditions as last found, each with whether it still speaks of the present. */
export interface ConditionReads {
  conditions(subject?: Subject): Promise<readonly ConditionView[]>;
  condition(subject: Subject, type: string): Promise<ConditionView | undefined>;
  /** Newest revision that wrote each device; a device that none wrote, and so none was imported of, is left out. */
  newestRevisions(): Promise<ReadonlyMap<string, number>>;
  /** Newest revision that wrote this one; 0 where none did. */
  newestRevision(subject: Subject): Promise<number>;
}

/** Type of the condition by which a service instance is paused. */
export const PAUSED = "Paused";

export function saysPaused(condition: ConditionEntry): boolean {
  return condition.type === PAUSED && condition.status === "true";
}

export function createConditionReads({ rows, catalog }: Reader): ConditionReads {
  async function newestRevision(subject: Subject): Promise<number> {
    if (subject.kind === "device") return (await catalog()).devices.revisions.get(subject.id) ?? 0;
    // Hosts have goal files and no items, so no revision writes them.
    if (subject.kind !== "service") return 0;
    const [row] = await rows(statements.SERVICE_REVISION, { service: subject.name });
    return Number(row?.["revision"] ?? 0);
  }

  async function view(stored: StoredCondition): Promise<ConditionView> {
    return withDescribes(stored, stored.revision === undefined ? 0 : await newestRevision(stored.subject));
  }

  return {
    newestRevisions: async () => new Map((await catalog()).devices.revisions),
    newestRevision,
    conditions: async (subject) => Promise.all((await catalog()).conditions(subject).map(view)),
    async condition(subject, type) {
      const stored = (await catalog()).condition(conditionId(subject, type));
      return stored && view(stored);
    },
  };
}

function withDescribes(condition: StoredCondition, newest: number): ConditionView {
  const { revision } = condition;
  return { ...condition, describes: revision === undefined || revision >= newest ? "current" : { revision } };
}
