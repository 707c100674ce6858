/** Checks the calendars of a put against the inventory, the approval policy and the clock. */
import { calendarWarnings } from "../../../analysis/calendars/calendar-warnings.ts";
import { selectionErrors } from "../../../analysis/compliance/rule-errors.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { DefinitionWrite } from "../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import { ZONE_RULES } from "../../base/zone-rules.ts";
import { type CompileContext, refusal } from "../../inventory/compile-context.ts";

/** Throws the errors, and returns the warnings. As with compliance rules, only a changed calendar is checked. */
export function checkCalendars(
  { approvalPolicy }: Pick<CompileContext, "approvalPolicy">,
  given: readonly DefinitionDocument[],
  writes: readonly DefinitionWrite[],
  devices: readonly DeviceRecord[],
): readonly Diagnostic[] {
  const written = new Set(writes.map(({ name }) => name));
  const changed = given.flatMap(({ name, calendar }) => (written.has(name) ? (calendar ?? []) : []));
  const errors = changed.flatMap((calendar) => selectionErrors(calendar, devices));
  if (errors.length > 0) throw refusal(errors);
  const groups = approvalPolicy && Object.keys(approvalPolicy.groups);
  const surroundings = { devices, groups, now: Date.now(), zoneRules: ZONE_RULES };
  return changed.flatMap((calendar) => calendarWarnings(calendar, surroundings));
}
