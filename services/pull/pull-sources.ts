/** Everything that a pull reads besides the files. The server answers from its store, and the tests from plain values. */
import type { SelectableDevice } from "../../model/device-selector.ts";
import type { Result } from "../../model/diagnostic.ts";
import type { FileEdits } from "../../plan/documents/file-edits.ts";
import type { DesiredState, DeviceId, ServiceState } from "../desired-state.ts";
import type { DiscoveryTarget, ProofOptions } from "../discovery/trials.ts";
import type { Proposal } from "../ownership/propose.ts";

export interface NamedText {
  readonly name: string;
  readonly text: string;
}

export interface PullDevice extends SelectableDevice {
  readonly id: DeviceId;
}

/** The desired state that the files are to state. */
export interface Goal {
  /** Those of the directory, with the status that they have in this state. */
  readonly services: readonly ServiceState[];
  /** Undefined if the device is not imported. */
  readonly targetOf: (device: DeviceId) => Promise<DiscoveryTarget | undefined>;
  /** The edits that make an overridden service agree, for one that discovery cannot write. */
  readonly searchEdits: (service: ServiceState) => Promise<FileEdits | undefined>;
}

export interface TrialPut {
  readonly state: DesiredState;
  readonly proposal: Proposal;
}

export interface PullSources extends Pick<ProofOptions, "providerConfigs" | "breathe"> {
  readonly goal: Goal;
  /** Only for a change that is not yet in desired state: the state without it. What that already lacks is not pulled. */
  readonly before?: Goal | undefined;
  readonly inventory: readonly PullDevice[];
  /** The devices whose configuration is pulled. */
  readonly devices: readonly DeviceId[];
  /** The names of all stored services. */
  readonly taken: readonly string[];
  /** By service: why its document must not be adapted to the devices. */
  readonly frozen: ReadonlyMap<string, string>;
  readonly storedText: (service: ServiceState) => Promise<string>;
  /** Proposes these documents and removals on the present desired state, without a repair. Each text has one service. */
  readonly tryPut: (documents: readonly NamedText[], removed: readonly string[]) => Promise<Result<TrialPut>>;
  /** The stored documents that differ from the last applied files. */
  readonly newer: readonly NewerDocument[];
  /** `documentId` of the documents that the files changed, added or deleted since they were last applied. */
  readonly edited: ReadonlySet<string>;
}

export type DocumentKind = "service" | "definition";

export interface NewerDocument {
  readonly kind: DocumentKind;
  readonly name: string;
  /** As it was last applied. Absent if it was in no file, or is no longer known. */
  readonly base?: string | undefined;
  /** Absent if it was removed. */
  readonly stored?: string | undefined;
  /** A port edit created it as a copy of this service. */
  readonly splitFrom?: string | undefined;
  /** The names of the members that may hold secrets. `params` means all. */
  readonly hidden: readonly string[];
}

export function documentId({ kind, name }: { readonly kind: DocumentKind; readonly name: string }): string {
  return `${kind} ${name}`;
}

/** A difference that the files still have. */
export interface PullNote {
  /** `conflict`: the file has another edit. */
  readonly reason: "conflict" | "differs" | "held";
  /** Such as `service uplink`, or a device. */
  readonly subject: string;
  readonly file?: string | undefined;
  readonly message: string;
}
