import { Fragment, type ReactNode } from "react";
import { Link } from "react-router";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { Text } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { dayText, hoursOn, monthText, weeksOf } from "./days.ts";
import { type Entry, EntryList, TONES, isOn } from "./entries.tsx";
import { FreezeLink } from "./freezes.tsx";

export interface MonthProps {
  readonly month: string;
  readonly today: string;
  readonly zone: string;
  readonly entries: readonly Entry[];
}

const WEEKDAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
const SHOWN_ENTRIES = 3;

/** The chosen day opens below its week. */
export function MonthGrid({ month, today, zone, entries }: MonthProps): ReactNode {
  const [chosen, choose] = useFilter("day");
  const on = (day: string): readonly Entry[] => entries.filter((entry) => isOn(entry, day));
  return (
    <table className="month" aria-label={monthText(month)}>
      <thead>
        <tr>
          {WEEKDAYS.map((name) => (
            <th key={name}>{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {weeksOf(month).map((week) => (
          <Fragment key={week[0]}>
            <tr>
              {week.map((day) => (
                <td key={day} className="day" data-outside={!day.startsWith(month)}>
                  <button
                    type="button"
                    aria-label={dayText(day)}
                    aria-expanded={day === chosen}
                    aria-current={day === today ? "date" : undefined}
                    onClick={() => choose(day === chosen ? "" : day)}
                  >
                    <span>{Number(day.slice(8))}</span>
                  </button>
                  <Chips day={day} entries={on(day)} />
                </td>
              ))}
            </tr>
            {week.includes(chosen) && (
              <tr>
                <td colSpan={WEEKDAYS.length} className="chosen-day">
                  <ChosenDay day={chosen} today={today} zone={zone} entries={on(chosen)} />
                </td>
              </tr>
            )}
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

function Chips({ day, entries }: { readonly day: string; readonly entries: readonly Entry[] }): ReactNode {
  const more = entries.length - SHOWN_ENTRIES;
  return (
    <>
      {entries.slice(0, SHOWN_ENTRIES).map((entry, index) => (
        <Chip key={index} day={day} entry={entry} />
      ))}
      {more > 0 && <span className="hint">and {more} more</span>}
    </>
  );
}

function Chip({ day, entry }: { readonly day: string; readonly entry: Entry }): ReactNode {
  const { kind, local, devices, deviceCount } = entry;
  const names =
    deviceCount === devices.length && deviceCount > 0 ? deviceRanges(devices) : counted(deviceCount, "device");
  const title = <Text>{entry.title}</Text>;
  return (
    <div
      className={`calendar-chip ${TONES[kind]}`}
      data-tentative={entry.status === "needs-approval" || entry.isClosed}
    >
      <strong>{kind === "Change" ? `${changeWord(entry)} ${local.start}` : `${kind} ${hoursOn(local, day)}`}</strong>
      {kind === "Change" ? <Link to={entry.to}>{title}</Link> : <span>{title}</span>}
      <span>
        <Text>{names}</Text>
      </span>
    </div>
  );
}

function changeWord({ status, isClosed }: Entry): string {
  if (status === "applied") return "Applied";
  if (isClosed === true || status === "needs-attention") return "Blocked";
  return status === "needs-approval" ? "Requested" : "Scheduled";
}

function ChosenDay({ day, today, zone, entries }: Omit<MonthProps, "month"> & { readonly day: string }): ReactNode {
  return (
    <section aria-label={dayText(day)}>
      <header className="row">
        <h3>{dayText(day)}</h3>
        {day >= today && <FreezeLink day={day}>Propose a freeze from this day</FreezeLink>}
      </header>
      {entries.length > 0 ? <EntryList entries={entries} zone={zone} /> : <p className="muted">Nothing on this day.</p>}
    </section>
  );
}
