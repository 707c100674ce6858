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
  /** Absent: none. */
  readonly routes?: List<ListedRoutes> | undefined;
  /** The digests of LinkDocuments. Absent: none. */
  readonly links?: List<string> | undefined;
  /** A path of the plan's scope that exists on no device and in no desired configuration. */
  readonly emptyPath: string | undefined;
}

export function groupPlanned(planned: readonly PlannedDevice[], paths: readonly string[]): PlannedDevices {
  const read = planned.filter((each) => "section" in each);
  const listed = read.flatMap(({ section, routes }) => (routes === undefined ? [] : [{ section, routes }]));
  const links = read.flatMap((each) => each.links ?? []);
  return {
    sections: read.map(({ device, section, operations }) => ({ device, section, operations })),
    unreachable: planned.filter((each) => "message" in each),
    accepted: read.flatMap(({ device, section, observation, accepted }) =>
      accepted === undefined ? [] : [{ device, section, observation, accepted }],
    ),
    ...(listed.length > 0 && { routes: listed }),
    ...(links.length > 0 && { links }),
    emptyPath: paths.find((path) => read.every(({ emptyPaths }) => emptyPaths?.includes(path))),
  };
}

export function unreadMessage({ message }: Pick<UnreadDevice, "message">): string {
  return `it could not be read when the plan was made: ${message}`;
}

export type AcceptedSection = Required<Pick<PlannedSection, "section" | "observation" | "accepted">> & {
  readonly device: string;
};

export type ListedRoutes = Required<Pick<PlannedSection, "section" | "routes">>;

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
  /** The digest of an AffectedRoutes. It is no part of the section, because routes change by themselves. */
  readonly routes?: string;
  /** The digest of a LinkDocument. It has state too. */
  readonly links?: string;
}
