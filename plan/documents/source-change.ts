/** An object in NetBox whose change is part of a plan. */
import * as z from "zod/mini";
import { type Stored, marker, optional, text } from "./fields.ts";

const sourceObject = z.strictObject({
  kind: z.enum(["device", "config context", "interface", "VLAN"]),
  /** The name of an interface, or the number of a VLAN. */
  name: optional(text),
  url: text,
  /** The names of the changed fields, or `added` or `removed`. Never values: a variable may feed a secret. */
  change: text,
});
export type SourceObject = Stored<typeof sourceObject>;
export type SourceObjectKind = SourceObject["kind"];

/** The changed objects that one service reads for one device. */
export const sourceChange = z.strictObject({
  service: text,
  device: text,
  /** Of the device. */
  url: text,
  objects: z.array(sourceObject),
  /** Its operations then cannot be attributed. */
  mixed: optional(marker, "The service also changes for another reason."),
});
export type SourceChange = Stored<typeof sourceChange>;
