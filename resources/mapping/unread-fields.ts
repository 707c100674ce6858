import type { Found, Unread } from "../family.ts";

type Reasons = Readonly<Record<string, string | false | undefined>>;

const INHERITS = "it inherits from ";

/** The reason of a field that a configuration group, interface range or template may set. */
export function fromTemplate(source: string): string {
  return INHERITS + source;
}

/** Whether `fromTemplate` made the reason. */
export function isFromTemplate(reason: string | undefined): boolean {
  return reason?.startsWith(INHERITS) === true;
}

/** The part of a `Found` that names the fields with a reason. */
export function unreadFields(reasons: Reasons): Pick<Found, "unreadFields"> {
  const given = Object.entries(reasons).filter((each): each is [string, string] => typeof each[1] === "string");
  return given.length === 0 ? {} : { unreadFields: Object.fromEntries(given) };
}

/** Adds the fields with a reason to the object's unread fields. */
export function withUnread<Spec>(object: Found<Spec> | Unread, reasons: Reasons): Found<Spec> | Unread {
  if ("reason" in object) return object;
  return { ...object, ...unreadFields({ ...object.unreadFields, ...unreadFields(reasons).unreadFields }) };
}

/** The same, but only for fields that the spec lacks: they are configured in a way that gives no single value. */
export function unreadIfAbsent<Spec extends object>(
  object: Found<Spec> | Unread,
  reasons: Reasons,
): Found<Spec> | Unread {
  if ("reason" in object) return object;
  const absent = Object.entries(reasons).filter(([field]) => Reflect.get(object.spec, field) === undefined);
  return withUnread(object, Object.fromEntries(absent));
}

/** The reasons for the fields that `spec` lacks although the device has a setting for them. */
export function inexpressible<Spec extends object>(
  spec: Spec,
  isConfigured: { readonly [Field in keyof Spec]?: boolean },
): Record<string, string> {
  const fields = Object.entries(isConfigured).filter(
    ([field, isSet]) => isSet === true && Reflect.get(spec, field) === undefined,
  );
  return Object.fromEntries(fields.map(([field]) => [field, "the device has a setting that the field cannot express"]));
}
