import { ApiError } from "../api/request.ts";

const FIELDS: Readonly<Record<string, readonly string[]>> = {
  "unknown-device": ["selector", "devices"],
  "ambiguous-device": ["selector", "devices"],
  "selector-syntax": ["selector", "devices"],
  "selector-label": ["selector", "devices"],
  "selector-empty": ["selector", "devices"],
  "query-path": ["kind", "path"],
  "query-condition": ["where"],
  "unknown-revision": ["at"],
  pruned: ["at"],
};

/** The field of a filter form that the server refused. Undefined if the error belongs below the form. */
export function faultyField(error: Error | null, values: Readonly<Record<string, string>>): string | undefined {
  if (!(error instanceof ApiError)) return undefined;
  const { code, reasons, diagnostics } = error.body;
  const filled = (key: string): boolean => (values[key] ?? "") !== "";
  const invalidTime = reasons?.find((each) => each.code === "invalid-time")?.subject?.name;
  const time = ["at", "since", "until"].filter((key) => values[key] === invalidTime);
  return (FIELDS[code] ?? FIELDS[diagnostics?.[0]?.code ?? ""] ?? time).find(filled);
}
