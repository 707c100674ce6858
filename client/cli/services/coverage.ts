import type { Command } from "commander";
import type { CoverageView } from "../../../contract/api/services/views.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import type { Coverage } from "../../../services/ownership/coverage.ts";
import { type CliRun, addCommand } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { linesText } from "../output/terminal-text.ts";

export function addCoverage(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "coverage [selector]",
    summary: "Count the owned, unowned and unmanaged nodes of desired state, by device and top-level area.",
    examples: ["tenure coverage", "tenure coverage role=leaf --json"],
    run: async ({ session, args: [selector] }) => {
      const view = await session.api.call("GET /v1/coverage", { query: { selector } });
      session.result(view, () => coverageText(view));
      return ExitCode.ok;
    },
  });
}

function coverageText(view: CoverageView): string {
  const { devices, notImported } = view;
  const rows = devices.flatMap((device) => [
    ...device.areas.map((each) => row(device.name, each.area, each)),
    row(device.name, "(all)", device),
  ]);
  const head = ["device", "area", "owned", "depended on", "unowned", "unmanaged", "share"];
  const counts = table(
    head,
    devices.length > 1 ? [...rows, row("(all)", "(all)", view)] : rows,
    "No imported devices.",
  );
  if (notImported.length === 0) return counts;
  return counts + linesText([`Not imported, so not counted: ${deviceRanges(notImported)}. Run: tenure import DEVICE`]);
}

/** The share is rounded down, so that 100% means every node. */
function row(device: string, area: string, { owned, dependedOn, unowned, unmanaged, total }: Coverage): string[] {
  const share = total === 0 ? "-" : `${Math.floor((100 * owned) / total)}%`;
  return [device, area, ...[owned, dependedOn, unowned, unmanaged].map(String), share];
}
