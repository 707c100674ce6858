/** Reads `kind: calendar`. */
import type { z } from "zod";
import { type PositionedValue, positionAt } from "../../../codec/yaml/read-yaml.ts";
import { type Result, allOk, failure, ok, sourceError } from "../../../model/diagnostic.ts";
import { emptyDefinition } from "../../resources/resource-documents.ts";
import type { DefinitionDocument } from "../document-types.ts";
import { deviceList, readTargets, splitSelectors } from "../targets.ts";
import type { calendarSchema } from "./calendar-schema.ts";
import { CALENDAR_PREFIX, type Calendar, type Freeze } from "./calendar-types.ts";
import { instantOf, isZone, readLocalTime } from "./local-time.ts";
import { type Field, type Refuse, readWindow } from "./read-window.ts";

type CalendarData = z.output<typeof calendarSchema>;

const LOCAL_TIME = 'a date and time in the calendar\'s zone, without an offset, such as "2030-12-20T00:00"';

export function calendarDefinition(value: PositionedValue, data: CalendarData): Result<DefinitionDocument> {
  const { name, zone } = data;
  const positionOf: Calendar["positionOf"] = (field) => positionAt(value, field);
  const refuseIn =
    (...parent: Field): Refuse =>
    (field, message, expected) =>
      failure([sourceError("document-field", message, positionOf([...parent, ...field]), expected)]);
  const refuse = refuseIn();
  if (!isZone(zone))
    return refuse(["zone"], `unknown time zone ${JSON.stringify(zone)}`, "an IANA name such as Europe/Berlin, or UTC");
  if (data.windows === undefined && data.freezes === undefined)
    return refuse([], `calendar ${name} restricts nothing`, "windows or freezes");

  const devices = deviceList(data.devices);
  const windows = allOk((data.windows ?? []).map((each, index) => readWindow(each, refuseIn("windows", index))));
  const freezes = allOk((data.freezes ?? []).map((each, index) => readFreeze(each, zone, refuseIn("freezes", index))));
  const errors = [
    ...splitSelectors(Array.isArray(data.devices) ? readTargets(value, data.devices, "devices") : []),
    ...[windows, freezes].flatMap((each) => (each.kind === "error" ? each.diagnostics : [])),
  ];
  if (errors.length > 0 || windows.kind === "error" || freezes.kind === "error") return failure(errors);
  const calendar: Calendar = {
    name,
    devices,
    zone,
    windows: windows.value.flat(),
    freezes: freezes.value,
    exceptionGroup: data.exceptions?.group,
    exceptionRole: data.exceptions?.role,
    positionOf,
  };
  return ok({ ...emptyDefinition(value), name: CALENDAR_PREFIX + name, version: "1", calendar });
}

/** It covers both occurrences of a time that the clocks show twice. */
function readFreeze(
  written: NonNullable<CalendarData["freezes"]>[number],
  zone: string,
  refuse: Refuse,
): Result<Freeze> {
  const start = readLocalTime(written.from);
  if (start === undefined) return refuse(["from"], `invalid time ${JSON.stringify(written.from)}`, LOCAL_TIME);
  const end = readLocalTime(written.to);
  if (end === undefined) return refuse(["to"], `invalid time ${JSON.stringify(written.to)}`, LOCAL_TIME);
  if (end <= start) return refuse(["to"], "the freeze does not end after its start", `a time after ${written.from}`);
  return ok({ from: instantOf(start, zone, "first"), until: instantOf(end, zone, "last"), reason: written.reason });
}
