/** Splits the parameter rows of a statement. */
const MAX_BATCH_ROWS = 1000;

export function* batches<T>(rows: readonly T[], size = MAX_BATCH_ROWS): Generator<readonly T[]> {
  for (let start = 0; start < rows.length; start += size) yield rows.slice(start, start + size);
}
