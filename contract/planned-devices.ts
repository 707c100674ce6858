/** The result of planning each device, and the lists that a plan is stored from. */
import type { AcceptedSection, PlannedSection } from "./activities/observation.ts";
import type { List } from "./list.ts";
import type { TransactionDevice } from "./workflows/transaction.ts";

export interface UnreadDevice {
  readonly device: string;
  readonly name: string;
  readonly message: string;
}

export type PlannedDevice = UnreadDevice | (PlannedSection & Pick<UnreadDevice, "device" | "name">);

export interface PlannedDevices {
  readonly sections: List<TransactionDevice>;
  readonly unreachable: List<UnreadDevice>;
  readonly accepted: List<AcceptedSection>;
  /** A path of the plan's scope that exists on no device and in no desired configuration. */
  readonly emptyPath: string | undefined;
}

export function groupPlanned(planned: readonly PlannedDevice[], paths: readonly string[]): PlannedDevices {
  const read = planned.filter((each) => "section" in each);
  return {
    sections: read.map(({ device, section, operations }) => ({ device, section, operations })),
    unreachable: planned.filter((each) => "message" in each),
    accepted: read.flatMap(({ device, section, observation, accepted }) =>
      accepted === undefined ? [] : [{ device, section, observation, accepted }],
    ),
    emptyPath: paths.find((path) => read.every(({ emptyPaths }) => emptyPaths?.includes(path))),
  };
}

export function unreadMessage({ message }: Pick<UnreadDevice, "message">): string {
  return `it could not be read when the plan was made: ${message}`;
}
