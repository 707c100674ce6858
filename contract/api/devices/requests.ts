import type { DevicesRequest } from "../common.ts";

export interface ImportRequest extends DevicesRequest {
  readonly mode: "record" | "preview";
  readonly empty: "refuse" | "allow";
}
