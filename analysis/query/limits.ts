/** Listed in docs/reference/queries.md. */
export const QUERY_LIMITS = {
  rows: 100_000,
  groups: 10_000,
  /** Characters of one value as text, and of all values of a result. */
  valueLength: 1_000_000,
  resultLength: 32_000_000,
  /** Values that the condition may process for one node. */
  conditionCost: 250_000,
  seconds: 60,
} as const;

export type QueryLimits = Readonly<Record<keyof typeof QUERY_LIMITS, number>>;

export class QueryLimitError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "QueryLimitError";
  }
}
