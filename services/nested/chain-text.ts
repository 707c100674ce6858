/** `definitions` are names, from an instance's own definition to a nested one. */
export function chainText(definitions: readonly string[]): string {
  return definitions.join(" > ");
}
