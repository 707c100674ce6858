/** Opens the message of a diagnostic that holds only for some devices. Discovery lists messages without it. */
export function devicePrefix(names: string): string {
  return `on ${names}: `;
}
