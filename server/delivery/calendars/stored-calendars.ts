import { hasEnded } from "../../../analysis/calendars/open-times.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { DefinitionWrite } from "../../../services/desired-state.ts";
import { CALENDAR_PREFIX, type Calendar } from "../../../services/documents/calendars/calendar-types.ts";
import { storedDefinition } from "../../intent/services/definitions.ts";

export interface StoredCalendar extends Calendar {
  /** Its digest. */
  readonly document: string;
}

interface Known {
  readonly revision: number;
  readonly calendars: readonly StoredCalendar[];
}

/** The fence asks before each write, and has only the store. */
const latest = new WeakMap<GraphStore, Known>();

/** Those of the current revision, by name. */
export async function storedCalendars(store: GraphStore): Promise<readonly StoredCalendar[]> {
  const revision = await store.currentRevision();
  const known = latest.get(store);
  if (known?.revision === revision) return known.calendars;
  const calendars = await calendarsAmong(store, await store.definitions({ revision }));
  latest.set(store, { revision, calendars });
  return calendars;
}

/** Those that can still restrict a write. */
export async function calendarsInForce(store: GraphStore): Promise<readonly StoredCalendar[]> {
  return (await storedCalendars(store)).filter((calendar) => !hasEnded(calendar, Date.now()));
}

/** Sorted by name. Two texts of one calendar keep their order. */
export async function calendarsAmong(
  store: GraphStore,
  definitions: readonly DefinitionWrite[],
): Promise<readonly StoredCalendar[]> {
  const calendars: StoredCalendar[] = [];
  for (const { name, document } of definitions) {
    if (!name.startsWith(CALENDAR_PREFIX)) continue;
    const known = latest.get(store)?.calendars.find((each) => each.document === document);
    calendars.push(known ?? (await readCalendar(store, name, document)));
  }
  return calendars.sort((a, b) => compareText(a.name, b.name));
}

async function readCalendar(store: GraphStore, name: string, document: string): Promise<StoredCalendar> {
  const { calendar } = storedDefinition(await store.documents.getText(document), name);
  if (calendar === undefined) throw new RangeError(`${name} is not a calendar`);
  return { ...calendar, document };
}
