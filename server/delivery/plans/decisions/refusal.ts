/** Why a request about a plan is refused. The request and the route of a plan's actions give the same one. */
export interface Refusal {
  readonly kind: "refused";
  readonly code: string;
  readonly message: string;
  readonly remedy?: string | undefined;
}

export function refusal(code: string, message: string, remedy?: string): Refusal {
  return { kind: "refused", code, message, remedy };
}
