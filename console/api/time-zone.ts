/** The team's zone. Every reply names it, so it is known before a page has a time to show. */
import { DEFAULT_ZONE } from "../../plan/text/time-text.ts";

let zone = DEFAULT_ZONE;

export function noteTimeZone(name: string | null): void {
  zone = name ?? zone;
}

export function teamZone(): string {
  return zone;
}
