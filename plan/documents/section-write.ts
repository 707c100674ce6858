/** How a device will be written. Part of its plan section, and so of the approved digest. */
import type { CommitClass } from "../device/profile/write-rules.ts";
import { COMMIT_CLASSES, WRITE_SEQUENCES, type WriteSequence } from "../device/write-sequence.ts";
import { type Shape, described, objectOf, oneOf, text } from "./document-shape.ts";

const SAVING = ["saved", "not-saved"] as const;

export interface SectionWrite {
  /** Provider name: `netconf`, `gnmi` or `restconf`. */
  readonly protocol: string;
  readonly commitClass: CommitClass;
  /** `saved`: Tenure saves the change, or the device's commit is persistent. */
  readonly saving: (typeof SAVING)[number];
  /** Absent: the change is one commit. */
  readonly sequence?: WriteSequence;
}

export const sectionWriteShape: Shape = objectOf(
  {
    protocol: text,
    commitClass: described(oneOf(COMMIT_CLASSES), "A direct device has no automatic rollback."),
    saving: described(oneOf(SAVING), "Whether the change survives a reboot."),
  },
  { sequence: described(oneOf(WRITE_SEQUENCES), "Present if the change may be sent as several commits.") },
);
