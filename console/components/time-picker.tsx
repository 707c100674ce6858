import { type ReactNode, useState } from "react";
import { DayPicker, type Labels, TZDate } from "react-day-picker";
import { timestampText } from "../../plan/text/time-text.ts";
import { teamZone } from "../api/time-zone.ts";

const PICKED = /^(\d{4})-(\d\d)-(\d\d) (\d\d:\d\d)$/u;
const USUAL_TIME = "22:00";

/** The name of a button must contain its visible text, which "27th" does not. */
const LABELS: Partial<Labels> = {
  labelDayButton: (date, { selected }, _options, dates) =>
    `${dates?.format(date, "EEEE d MMMM yyyy") ?? ""}${selected === true ? ", selected" : ""}`,
};

interface PickerProps {
  /** `2030-01-12 22:00`. With any other text, no day is selected. */
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly onClose: () => void;
}

export function TimePicker({ value, onChange, onClose }: PickerProps): ReactNode {
  const zone = teamZone();
  const [, year, month, day, typedClock] = PICKED.exec(value.trim()) ?? [];
  const selected = year === undefined ? undefined : new TZDate(Number(year), Number(month) - 1, Number(day), 12, zone);
  const [clock, setClock] = useState(typedClock ?? USUAL_TIME);
  const pick = (date: Date | undefined, time: string): void => {
    setClock(time);
    if (date !== undefined) onChange(`${timestampText(date.getTime(), zone).slice(0, 10)} ${time}`);
  };
  return (
    <div className="picker" onKeyDown={({ key }) => key === "Escape" && onClose()}>
      <link rel="stylesheet" href="/console/assets/picker.css" precedence="default" />
      <DayPicker
        mode="single"
        required
        autoFocus
        ISOWeek
        timeZone={zone}
        labels={LABELS}
        selected={selected}
        {...(selected && { defaultMonth: selected })}
        onSelect={(date) => pick(date, clock)}
      />
      <div className="row">
        <label className="row">
          Time of day
          <input type="time" value={clock} onChange={({ target }) => pick(selected, target.value)} />
        </label>
        <button type="button" onClick={onClose}>
          Done
        </button>
      </div>
    </div>
  );
}
