/** The result of planning each device, and the lists that a plan is stored from. */
import type { List } from "./list.ts";
import type { TransactionDevice } from "./workflows/transaction.ts";

export interface UnreadDevice {
  readonly device: string;
  readonly name: string;
  readonly message: string;
  readonly remedy?: string;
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

export type AcceptedSection = Required<Pick<PlannedSection, "section" | "observation" | "accepted">> & {
  readonly device: string;
};

export interface PlannedSection {
  readonly section: string;
  readonly operations: number;
  /** Differences that are for somebody to decide. Absent: none. */
  readonly undecided?: number;
  readonly observation: string;
  /** Paths that the plan was to be narrowed to and at which this device has nothing, desired or not. Absent: none. */
  readonly emptyPaths?: readonly string[];
  /** Plans that accept drift: digest of a WishDocument, which says what desired state takes over. */
  readonly accepted?: string;
}
