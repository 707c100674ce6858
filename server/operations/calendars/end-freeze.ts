/** `tenure freeze --end`. Its plan writes to no device, so no calendar holds it. */
import { namesIn } from "../../../model/device-selector.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { EndFreezeRequest } from "../../../contract/api/freezes/requests.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { CALENDAR_PREFIX, type Calendar, type Freeze } from "../../../services/documents/calendars/calendar-types.ts";
import { conflict, notFound } from "../../base/request-error.ts";
import { type StoredCalendar, storedCalendars } from "../../delivery/calendars/stored-calendars.ts";
import { startChange } from "../../delivery/changes/start-change.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { planCalendar } from "./plan-calendar.ts";

interface WrittenCalendar {
  readonly name: string;
  readonly freezes: readonly unknown[];
}

export async function endFreeze(
  context: RequestContext,
  request: EndFreezeRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { store } = context;
  const now = Date.now();
  const frozen = (await storedCalendars(store)).filter((each) => nextFreezes(each, now).length > 0);
  const calendar = chosenCalendar(frozen, request.names.flatMap(namesIn));
  const ending = nextFreezes(calendar, now);
  const reasons = namesText(ending.map(({ reason }) => JSON.stringify(reason)));
  refuseFiled(store, calendar, reasons);

  const { title = `end the freeze ${reasons} of ${namesText(calendar.devices)}`, comment } = request;
  const stays = calendar.freezes.map((freeze) => freeze.until > now && !ending.includes(freeze));
  if (calendar.windows.length === 0 && !stays.includes(true)) {
    const removal = { kind: "remove-definition", definition: CALENDAR_PREFIX + calendar.name } as const;
    return startChange(context, removal, { change: { mode: "plan", title, comment }, actor });
  }
  const written = JSON.parse(await store.documents.getText(calendar.document)) as WrittenCalendar;
  const document = { ...written, freezes: written.freezes.filter((_, index) => stays[index]) };
  return planCalendar(context, document, { actor, title, comment });
}

/** The active ones, or else the one that starts first. */
export function nextFreezes({ freezes }: Calendar, now: number): readonly Freeze[] {
  const remaining = freezes.filter(({ until }) => until > now).sort((a, b) => a.from - b.from);
  const active = remaining.filter(({ from }) => from <= now);
  return active.length > 0 ? active : remaining.slice(0, 1);
}

/** Devices must be given as the calendar has them: ending the freeze of one device must not open its whole site. */
function chosenCalendar(frozen: readonly StoredCalendar[], names: readonly string[]): StoredCalendar {
  const key = (list: readonly string[]): string => JSON.stringify([...list].sort());
  const isNamed = ({ name, devices }: Calendar): boolean => [key([name]), key(devices)].includes(key(names));
  const matching = names.length === 0 && frozen.length === 1 ? frozen : frozen.filter(isNamed);
  const [only, second] = matching;
  if (only !== undefined && second === undefined) return only;
  if (frozen.length === 0) throw notFound("unknown-freeze", "no freeze is active or coming");
  if (only !== undefined)
    throw conflict("ambiguous-freeze", `several calendars freeze ${namesText(names)}`, endCommands(matching));
  const message = names.length === 0 ? "name the freeze to end" : `no freeze is named for exactly ${names.join(" ")}`;
  throw notFound("unknown-freeze", message, endCommands(frozen));
}

function endCommands(calendars: readonly Calendar[]): string {
  const commands = calendars
    .slice(0, 10)
    .map(({ name, devices }) => `for ${namesText(devices)}: tenure freeze --end ${name}`);
  return commands.join("; ");
}

/** The directory that has the calendar's file, if any. */
export function directoryOf(store: GraphStore, { name }: Calendar): string | undefined {
  const { definitions, origins } = store.originFiles.table;
  const filed = [...definitions, ...origins.flatMap((each) => each.definitions)];
  const file = filed.find((each) => each.name === CALENDAR_PREFIX + name);
  return file === undefined || file.isGone ? undefined : file.directory;
}

/** The directory would no longer state what is in effect, and the next edit of the file would bring the freeze back. */
function refuseFiled(store: GraphStore, calendar: Calendar, reasons: string): void {
  const { name, freezes, windows } = calendar;
  const directory = directoryOf(store, calendar);
  if (directory === undefined) return;
  const leave = freezes.length === 1 && windows.length === 0 ? " (leave freezes: [])" : "";
  throw conflict(
    "defined-in-file",
    `the freeze ${reasons} is in the file of calendar ${name}, in ${directory}`,
    `delete it from that file${leave}, and put or merge that as usual; no freeze delays the change of a calendar`,
  );
}
