/** Labels select devices; variables feed the expressions of services. Neither is sent to a device. */
export type Labels = Readonly<Record<string, string>>;
export type Variable = string | number | boolean | readonly Variable[] | Variables;
export interface Variables {
  readonly [name: string]: Variable;
}

export interface DeviceMetadata {
  readonly labels?: Labels | undefined;
  readonly variables?: Variables | undefined;
  /** Name of the vendor document for all resources of the device. In a change, the empty string removes it. */
  readonly providerConfigRef?: string | undefined;
}

export interface MetadataChange extends DeviceMetadata {
  readonly removeLabels?: readonly string[] | undefined;
  readonly removeVariables?: readonly string[] | undefined;
}

export const LABEL_KEY = /^[A-Za-z0-9][\w./-]{0,127}$/u;
/** No selector syntax, control characters or outer white space. */
export const LABEL_VALUE = /^(?!\s)[^,=!()*\p{C}]{0,128}(?<!\s)$/u;
export const VARIABLE_NAME = /^(?!__)[A-Za-z_][\w-]{0,127}$/u;

export function changedMetadata(present: DeviceMetadata, change: MetadataChange): DeviceMetadata {
  return {
    labels: merged(present.labels, change.labels, change.removeLabels),
    variables: merged(present.variables, change.variables, change.removeVariables),
    providerConfigRef:
      change.providerConfigRef === "" ? undefined : (change.providerConfigRef ?? present.providerConfigRef),
  };
}

function merged<T>(
  present: Readonly<Record<string, T>> = {},
  added: Readonly<Record<string, T>> = {},
  removed: readonly string[] = [],
): Readonly<Record<string, T>> | undefined {
  const entries = [...Object.entries(present).filter(([key]) => !removed.includes(key)), ...Object.entries(added)];
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** Also the selector that requires all of these labels. */
export function formatLabels(labels: Readonly<Record<string, string | bigint | boolean>> = {}): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(",");
}
