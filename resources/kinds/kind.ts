/** A resource kind: its schema and the identity of its resources. */
import type { z } from "zod";
import type { StatusSubject } from "../status.ts";

export interface Kind<Spec = unknown> {
  /** A closed object schema. */
  readonly schema: z.ZodType<Spec>;
  /** The order of its lists matters to the device. */
  readonly isOrdered?: true;
  /** Absent if a device has only one resource of the kind. */
  identify?(spec: Spec): StatusSubject & { readonly disabled?: true };
}
