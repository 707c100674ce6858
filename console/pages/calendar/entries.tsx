/** Freezes, changes and windows in one form, which the month and the agenda share. */
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { CalendarPeriod, ChangeEntry, FreezeEntry, WindowEntry } from "../../../contract/api/calendars/views.ts";
import { spanText } from "../../../plan/text/time-text.ts";
import { url } from "../../api/request.ts";
import { Badge } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Text } from "../../components/text.tsx";
import { type Bounds, type LocalSpan, localSpan } from "./days.ts";

export interface NamedDevices {
  readonly devices: readonly string[];
  readonly deviceCount: number;
}

export interface Entry extends NamedDevices, Bounds {
  readonly kind: "Freeze" | "Change" | "Window";
  readonly title: string;
  /** The page of its change, or else of its calendar. */
  readonly to: string;
  readonly local: LocalSpan;
  readonly status?: string;
  readonly isClosed?: boolean;
}

export const TONES = { Freeze: "bad", Change: "busy", Window: "good" } as const;
const SHOWN_DEVICES = 3;

export function entriesOf({ freezes, changes, windows }: CalendarPeriod, zone: string): readonly Entry[] {
  return [
    ...freezes.map((each) => freezeEntry(each, zone)),
    ...changes.map((each) => changeEntry(each, zone)),
    ...windows.map((each) => windowEntry(each, zone)),
  ];
}

export function freezeEntry(freeze: FreezeEntry, zone: string): Entry {
  const to = freeze.plan === undefined ? calendarPage(freeze.calendar) : url`/plans/${freeze.plan}`;
  return { ...freeze, kind: "Freeze", title: freeze.reason, to, local: localSpan(freeze, zone) };
}

/** It is shown on the day on which it starts. Its end is only a deadline. */
function changeEntry(change: ChangeEntry, zone: string): Entry {
  const local = localSpan(change, zone);
  return { ...change, kind: "Change", to: url`/plans/${change.plan}`, local: { ...local, lastDay: local.firstDay } };
}

function windowEntry(window: WindowEntry, zone: string): Entry {
  const [first = ""] = window.calendars;
  const title = window.calendars.join(" and ");
  return { ...window, kind: "Window", title, to: calendarPage(first), local: localSpan(window, zone) };
}

function calendarPage(name: string): string {
  return url`/definitions/calendar.${name}`;
}

export function isOn({ local }: Entry, day: string): boolean {
  return local.firstDay <= day && day <= local.lastDay;
}

export function Devices({ devices, deviceCount }: NamedDevices): ReactNode {
  if (deviceCount === 0) return <span className="muted">No device</span>;
  const shown = devices.slice(0, SHOWN_DEVICES);
  const more = deviceCount - shown.length;
  return (
    <>
      <Links to="devices" names={shown} />
      {more > 0 && <span className="muted"> and {more.toLocaleString("en")} more</span>}
    </>
  );
}

interface EntryProps {
  readonly entry: Entry;
  readonly zone: string;
  readonly children?: ReactNode;
}

export function EntryItem({ entry, zone, children }: EntryProps): ReactNode {
  const { kind, title, to, status, from, until } = entry;
  const timeOf = (text: string | undefined): number | undefined => (text === undefined ? undefined : Date.parse(text));
  const bounds = [spanText({ from: timeOf(from) }, zone), spanText({ until: timeOf(until) }, zone)];
  const [first = "open all the time", second] = bounds.filter((text) => text !== "");
  return (
    <li>
      <div className="row">
        <span className={`badge ${TONES[kind]}`}>{kind}</span>
        <Link to={to}>
          <Text>{title}</Text>
        </Link>
        {status !== undefined && <Badge state={status} />}
      </div>
      <p className="times">
        <span className="ident">{first}</span> <span className="ident">{second}</span>
      </p>
      {entry.isClosed === true && <p>It will not be sent: a calendar is closed at this time.</p>}
      <p>
        <Devices devices={entry.devices} deviceCount={entry.deviceCount} />
      </p>
      {children}
    </li>
  );
}

export function EntryList({ entries, zone }: { readonly entries: readonly Entry[]; readonly zone: string }): ReactNode {
  return (
    <ul className="entries">
      {entries.map((entry, index) => (
        <EntryItem key={index} entry={entry} zone={zone} />
      ))}
    </ul>
  );
}
