import type { ReactNode } from "react";
import { addDays, addMonths, dayText } from "./days.ts";
import { type Entry, EntryList } from "./entries.tsx";
import { FreezeLink } from "./freezes.tsx";
import type { MonthProps } from "./month-grid.tsx";

/** The month on a phone. The present month begins today. */
export function Agenda({ month, today, zone, entries }: MonthProps): ReactNode {
  const first = `${month}-01`;
  const last = addDays(`${addMonths(month, 1)}-01`, -1);
  const start = today.startsWith(month) ? today : first;
  const inMonth = entries.filter(({ local }) => local.firstDay <= last && local.lastDay >= first);
  const earlier = inMonth.filter(({ local }) => local.lastDay < start);
  const later = inMonth.filter(({ local }) => local.lastDay >= start);
  return (
    <div className="agenda">
      {earlier.length > 0 && (
        <details>
          <summary>Earlier this month</summary>
          <Days start={first} today={today} zone={zone} entries={earlier} />
        </details>
      )}
      <Days start={start} today={today} zone={zone} entries={later} />
      {later.length === 0 && <p className="empty">Nothing {earlier.length > 0 && "more "}in this month.</p>}
    </div>
  );
}

/** An entry of several days is listed once, on the first of them that is shown. */
function Days({ start, today, zone, entries }: Omit<MonthProps, "month"> & { readonly start: string }): ReactNode {
  const dayOf = ({ local }: Entry): string => (local.firstDay < start ? start : local.firstDay);
  const days = [...new Set(entries.map(dayOf))].sort();
  return days.map((day) => (
    <section key={day}>
      <header className="row">
        <h3>{day === today ? `Today, ${dayText(day)}` : dayText(day)}</h3>
        {day >= today && <FreezeLink day={day}>Freeze…</FreezeLink>}
      </header>
      <EntryList entries={entries.filter((entry) => dayOf(entry) === day)} zone={zone} />
    </section>
  ));
}
