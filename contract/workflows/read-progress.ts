/** Answered by a workflow while it reads a list of devices. */
export const DEVICES_READ_QUERY = "devicesRead";

export interface DevicesRead {
  readonly done: number;
  readonly total: number;
  /** Only in a discovery or a pull: the present device and step. */
  readonly step?: string | undefined;
}
