/** The separate reads of a CLI device that the provider option `skipReads` leaves out. Their lines are unknown. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { ExtraRead } from "../../codec/cli/extra-reads.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";

export function skippedReads(record: DeviceRecord, profile: DeviceProfile, schema: Schema): readonly ExtraRead[] {
  const option = record.providerOptions?.["skipReads"] ?? profile.options?.["skipReads"];
  const names = typeof option === "string" ? option.split(",") : [];
  return dialectOf(schema)?.reads.filter(({ name }) => names.includes(name)) ?? [];
}
