/** How old the reads are that an answer about running configuration rests on. */
import { ageText, namesText } from "./value-text.ts";

export interface AgedRead {
  readonly device: string;
  readonly ageSeconds?: number | undefined;
  readonly readError?: string | undefined;
}

/** Such as `oldest read 3 hours ago on r2, a later read failed on r2`. */
export function readAgesText(reads: readonly AgedRead[]): string {
  const oldest = oldestRead(reads);
  if (oldest?.ageSeconds === undefined) return "never read";
  const age = `${ageText(oldest.ageSeconds * 1000)} ago`;
  const ages = reads.length === 1 ? `last read ${age}` : `oldest read ${age} on ${oldest.device}`;
  const failed = failedDevices(reads);
  return failed.length === 0 ? ages : `${ages}, a later read failed on ${namesText(failed)}`;
}

export function failedDevices(reads: readonly AgedRead[]): readonly string[] {
  return reads.filter(({ readError }) => readError !== undefined).map(({ device }) => device);
}

export function oldestRead<Read extends AgedRead>(reads: readonly Read[]): Read | undefined {
  return [...reads].sort((a, b) => (b.ageSeconds ?? -1) - (a.ageSeconds ?? -1))[0];
}
