/** How a device will be written. Part of its plan section, and so of the approved digest. */
import * as z from "zod/mini";
import { COMMIT_CLASSES, WRITE_SEQUENCES } from "../device/write-sequence.ts";
import { type Stored, codes, described, marker, optional, text, texts } from "./fields.ts";

export const sectionWrite = z.strictObject({
  /** Provider name: `netconf`, `gnmi` or `restconf`. */
  protocol: text,
  commitClass: described(z.enum(COMMIT_CLASSES), "A direct device has no automatic rollback."),
  /** `saved`: Tenure saves the change, or the device's commit is persistent. */
  saving: described(z.enum(["saved", "not-saved"]), "Whether the change survives a reboot."),
  sequence: optional(z.enum(WRITE_SEQUENCES), "Present if the change may be sent as several commits."),
});
export type SectionWrite = Stored<typeof sectionWrite>;

/** References such as `env:NET`, never secrets. */
export const credentialsSwitch = z.strictObject({ before: text, after: text });
export type CredentialsSwitch = Stored<typeof credentialsSwitch>;

export const sectionCli = z.strictObject({
  commands: described(texts, "In the order of sending, indented by mode, with secrets masked."),
  unsure: described(texts, "Why an undo by commands may fail."),
  unsureCodes: optional(codes, "One for each sentence of unsure."),
  warnings: texts,
  warningCodes: optional(codes, "One for each warning."),
  written: optional(
    texts,
    "The paths of changed lines in their author's order, if that decides the order of commands.",
  ),
  absent: optional(texts, "The paths of lines that the request rules out in new blocks. They are never adopted."),
  untested: optional(marker, "The device needs a passed device test."),
});

export type SectionCli = Stored<typeof sectionCli>;

/** `context` holds the lines of the blocks around the change. */
export const operationLines = z.strictObject({ context: texts, before: texts, after: texts });

export type ChangedLines = Stored<typeof operationLines>;
