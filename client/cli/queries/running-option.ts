/** `--running` of search and query. */
import type { Option } from "commander";
import { option } from "../command.ts";

export interface RunningFlag {
  readonly running?: true;
}

export const runningOption = (): Option =>
  option("--running", "use each device's running configuration as last read; exit code 1 if one is unknown").conflicts([
    "revision",
    "at",
  ]);

export function runningQuery({ running }: RunningFlag): { readonly running: "true" | undefined } {
  return { running: running && "true" };
}
