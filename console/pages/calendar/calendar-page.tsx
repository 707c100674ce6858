import { keepPreviousData } from "@tanstack/react-query";
import { type ReactNode, useSyncExternalStore } from "react";
import { POLL, useRoute } from "../../api/queries.ts";
import { teamZone } from "../../api/time-zone.ts";
import { Failure, Loading } from "../../components/feedback.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { orUndefined, useFilter } from "../../components/url-state.ts";
import { Agenda } from "./agenda.tsx";
import { addMonths, dayAt, isMonth, monthText, periodOf } from "./days.ts";
import { useDeviceChoices } from "./device-choices.ts";
import { entriesOf } from "./entries.tsx";
import { FreezeLink, Freezes } from "./freezes.tsx";
import { HeldChanges } from "./held-changes.tsx";
import { MonthGrid } from "./month-grid.tsx";

export function CalendarPage(): ReactNode {
  const [devices, setDevices] = useFilter("devices");
  const [chosenMonth, setMonth] = useFilter("month");
  const [chosenZone, setZone] = useFilter("zone");
  const ownZone = differingZone();
  const zone = (chosenZone === "browser" ? ownZone : undefined) ?? teamZone();
  const today = dayAt(Date.now(), zone);
  const month = isMonth(chosenMonth) ? chosenMonth : today.slice(0, 7);
  const query = { ...periodOf(month), selector: orUndefined(devices) };
  const period = useRoute("GET /v1/calendar", { query }, { ...POLL, placeholderData: keepPreviousData });
  const { data } = period;
  const Month = useSyncExternalStore(onWidthChange, () => WIDE.matches) ? MonthGrid : Agenda;
  const whose = zone === ownZone ? "your browser's zone" : "the team's zone";
  const steps = { Previous: addMonths(month, -1), Today: "", Next: addMonths(month, 1) };
  const tools = Object.entries(steps).map(([label, target]) => (
    <button key={label} type="button" onClick={() => setMonth(target)}>
      {label}
    </button>
  ));
  return (
    <>
      <PageHeader title="Calendar" about={`Times are in ${zone}, ${whose}.`}>
        <DeviceFilter value={devices} onChange={setDevices} />
        {ownZone !== undefined && (
          <select
            aria-label="Time zone"
            value={zone === ownZone ? "browser" : ""}
            onChange={({ target }) => setZone(target.value)}
          >
            <option value="">{teamZone()} (team)</option>
            <option value="browser">{ownZone} (browser)</option>
          </select>
        )}
        <FreezeLink>Propose a freeze</FreezeLink>
      </PageHeader>
      <Failure error={period.error} />
      <HeldChanges held={data?.held ?? []} zone={zone} />
      <Card title={monthText(month)} tools={tools}>
        {/* The entries of another month would show this one as empty. */}
        {data !== undefined && !period.isPlaceholderData ? (
          <Month month={month} today={today} zone={zone} entries={entriesOf(data, zone)} />
        ) : (
          !period.isError && <Loading />
        )}
      </Card>
      <Freezes freezes={data?.freezes ?? []} zone={zone} />
    </>
  );
}

/** The browser's zone, unless it is the team's under any of its names. */
function differingZone(): string | undefined {
  const own = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const team = new Intl.DateTimeFormat("en", { timeZone: teamZone() }).resolvedOptions().timeZone;
  return own === team ? undefined : own;
}

const WIDE = matchMedia("(min-width: 801px)");

function onWidthChange(listener: () => void): () => void {
  WIDE.addEventListener("change", listener);
  return () => WIDE.removeEventListener("change", listener);
}

function DeviceFilter({
  value,
  onChange,
}: {
  readonly value: string;
  readonly onChange: (value: string) => void;
}): ReactNode {
  const { labels, names } = useDeviceChoices();
  const groups = Object.entries({ Labels: labels, Devices: names }).filter(([, choices]) => choices.length > 0);
  const isOther = value !== "" && !labels.includes(value) && !names.includes(value);
  return (
    <select
      className="device-filter"
      aria-label="Filter by device"
      value={value}
      onChange={({ target }) => onChange(target.value)}
    >
      <option value="">All devices</option>
      {isOther && <option>{value}</option>}
      {groups.map(([group, choices]) => (
        <optgroup key={group} label={group}>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}
