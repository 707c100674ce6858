import type { z } from "zod";
import type { StatusSubject } from "../status.ts";

export interface Kind<Spec = unknown> {
  /** A closed object schema. It converts each value to one notation, and accepts its own output. */
  readonly schema: z.ZodType<Spec>;
  /** The order of its lists matters to the device. */
  readonly isOrdered?: true;
  /** For filters with `otherwise`: the last entry does nothing but let everything through. */
  endsOpen?(spec: Spec): boolean;
  /** A resource states the whole object, and deletes the entries that it does not list. */
  readonly isFilter?: true;
  /** The lists, as dotted paths, that `exclusive` applies to. `name` stands for all objects of the kind. */
  readonly exclusiveFields?: readonly string[];
  /** Values for omitted fields. They apply only if the resource creates the object. */
  defaults?(spec: Spec): Partial<Spec>;
  /** Values that the schema accepts so that they can be read and adopted, but that a put must not bring to a device. */
  refusals?(
    spec: Spec,
    present: () => Spec | undefined,
  ): readonly { readonly field: string; readonly message: string }[];
  /** The name is empty for a kind that a device or VRF has once. */
  identify(spec: Spec): StatusSubject & { readonly disabled?: true };
}

export function named(name: string, vrf?: string): StatusSubject {
  return vrf === undefined ? { name } : { name, vrf };
}
