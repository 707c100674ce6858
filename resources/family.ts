import type { DataSchemaNode } from "../model/schema.ts";
import type { StatusKind, StatusReader } from "./status.ts";

export interface ModelFamily {
  readonly name: string;
  readonly version: number;
  readonly recognises: (root: DataSchemaNode) => boolean;
  readonly kinds: Partial<Record<StatusKind, { readonly status?: StatusReader }>>;
}
