/** The request of `tenure set`, `delete` or `load`. Paths may be short. */
import type { CountedList } from "../../codec/cli/lists/typed-lists.ts";
import type { RuleInsert } from "../documents/rule-fields.ts";
import type { Yield } from "../compile/yield.ts";

export type Edit = SetEdit | DeleteEdit | LoadEdit | FixEdit;

export interface DeleteEdit {
  readonly kind: "delete";
  readonly path: string;
  /** Further paths. */
  readonly also?: readonly string[] | undefined;
}

export interface SetEdit {
  readonly kind: "set";
  readonly path: string;
  /** A leaf takes the string as it is. Other nodes take YAML or JSON. */
  readonly value?: string | undefined;
  readonly secretRef?: string | undefined;
  readonly insert?: { readonly where: RuleInsert["where"]; readonly anchor?: string | undefined } | undefined;
}

export interface LoadEdit {
  readonly kind: "load";
  /** XML, JSON, YAML or CLI text, from the top of the configuration. */
  readonly file: { readonly name: string; readonly text: string };
  /** The devices that get another file in place of `file`. */
  readonly also?: readonly DeviceFile[] | undefined;
  /** Subtrees in which everything that the file lacks is deleted. */
  readonly replace?: readonly string[] | undefined;
  /** The plan has no permission for CLI lines without a pattern. */
  readonly refusesUnmatched?: true;
  /** They are refused at their line on every device, not only where no rollback timer is possible. */
  readonly isStrict?: true;
  /** It is recorded without a plan, and without that permission. */
  readonly refusesUnpredicted?: true;
}

export interface DeviceFile {
  /** Names and selectors in a request, and ids once it is stored. */
  readonly devices: readonly string[];
  readonly file: LoadEdit["file"];
}

/** The fix of a compliance rule with `lines`, which differs from device to device. */
export interface FixEdit extends Pick<LoadEdit, "refusesUnmatched" | "refusesUnpredicted"> {
  readonly kind: "fix";
  readonly rule: string;
  /** By device id. */
  readonly devices: Readonly<Record<string, LineChanges>>;
}

export interface LineChanges {
  /** CLI text to merge. */
  readonly text: string;
  /** The instance paths of lines to delete. Only the device may have them. */
  readonly remove: readonly string[];
}

export interface CompiledEdit {
  readonly yields: readonly Yield[];
  /** Subtrees in which everything but the yields is deleted. */
  readonly clear: readonly string[];
  /** It is a `delete`, so each path of `clear` must exist on one of its devices. */
  readonly isDeletion?: true;
  /** Paths of the volatile entries that a load left out. */
  readonly skipped?: readonly string[];
  /** Set for CLI text, whose derived lines are already among the yields: the paths of its lines in their order. */
  readonly written?: readonly string[];
  /** It states the whole configuration, so the device is planned even if desired state stays as it is. */
  readonly isWhole?: true;
  readonly counted?: readonly CountedList[];
  /** Warnings about lines of CLI text. */
  readonly notes?: readonly string[];
  /** Those of the notes whose line does not do what it says, such as a negation that matches no line. */
  readonly missed?: readonly string[];
}

/** By device id. */
export function fileOf({ file, also }: LoadEdit, device: string): LoadEdit["file"] {
  return also?.find(({ devices }) => devices.includes(device))?.file ?? file;
}
