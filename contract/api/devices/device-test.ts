/** `tenure device test`. */
import type { TestReport } from "../../../plan/device-test/report.ts";
import type { PlanLabel } from "../../workflows.ts";

export interface DeviceTestRequest extends PlanLabel {
  readonly path?: string | undefined;
  readonly value?: string | undefined;
  readonly timerSeconds?: number | undefined;
}

export interface DeviceRecording {
  readonly format: "tenure-recording/1";
  readonly test: TestReport;
  /** Fields of a simulator configuration. */
  readonly simulator: Readonly<Record<string, unknown>>;
  readonly modules: readonly { readonly name: string; readonly text: string }[];
  readonly configXml: string;
}
