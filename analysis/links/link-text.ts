/** The end of a link, as the CLI and the console show it. */
export interface ShownEnd {
  readonly port: string;
  readonly addresses: readonly string[];
  readonly vrf?: string | undefined;
}

export function endText({ port, addresses, vrf }: ShownEnd): string {
  return [port, ...addresses, ...(vrf === undefined ? [] : ["vrf", vrf])].join(" ");
}
