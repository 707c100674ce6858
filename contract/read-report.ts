/** What a device worker tells the server about a read, for running history. */
import type { Output } from "./api/schema.ts";
import type { readReport } from "./api/workers/requests.ts";

export type ReadReport = Output<typeof readReport>;

/** The part that follows from the device's reply. */
export type KeptRead = NonNullable<ReadReport["kept"]>;

export type DeviceRemarks = KeptRead["facts"];
