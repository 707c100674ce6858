/** The two ways to settle an override. */
import type { FileEdits } from "../documents/file-edits.ts";
import type { AffectedService } from "../documents/plan-document.ts";
import { pullCommand } from "./origin-text.ts";
import { counted } from "./value-text.ts";

/** `net/acme.yaml: set parameters.enabled: false`. */
export function fileEditsText(file: string | undefined, { edits, remaining }: FileEdits): string {
  const steps = edits.map(({ field, value }) => (value === undefined ? `remove ${field}` : `set ${field}: ${value}`));
  const rest = remaining === 0 ? "" : ` (${counted(remaining, "node")} would still differ)`;
  return `${file ?? "its document"}: ${steps.join("; ")}${rest}`;
}

export function fileLines({ service, file, fileEdits }: AffectedService): readonly string[] {
  if (fileEdits !== undefined) return [`To make service ${service} agree, edit ${fileEditsText(file, fileEdits)}`];
  return file === undefined ? [] : [`service ${service} was put from ${file}`];
}

interface Overridden {
  readonly file?: string | undefined;
  readonly fileEdits?: FileEdits | undefined;
  readonly pullOrigin?: string | undefined;
}

export function keepLines({ file, fileEdits, pullOrigin }: Overridden): readonly string[] {
  if (pullOrigin !== undefined) return [`To keep the present values: ${pullCommand(pullOrigin)}`];
  return fileEdits === undefined ? [] : [`To keep the present values, edit ${fileEditsText(file, fileEdits)}`];
}

export function repairText(service: string): string {
  return `To restore the service's values: tenure service refresh ${service}, or tenure service put FILE|DIR --repair ${service}`;
}
