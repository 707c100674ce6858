const steps = ["add", "import", "drift", "plan", "approve", "read back", "remove", "in sync", "secrets"] as const;
type Step = (typeof steps)[number];

export interface Row {
  /** Runs a step and fills its cell: with the result if that is a string, else with `ok` or `FAILED`. */
  readonly step: <Result>(name: Step, run: () => Promise<Result>) => Promise<Result>;
}

/** How far each device got, as a Markdown table. */
export class ResultTable {
  readonly #rows = new Map<string, ReadonlyMap<Step, string>>();

  row(title: string): Row {
    const cells = new Map<Step, string>();
    this.#rows.set(title, cells);
    return {
      step: async (name, run) => {
        cells.set(name, "FAILED");
        const result = await run();
        cells.set(name, typeof result === "string" ? result : "ok");
        return result;
      },
    };
  }

  format(): string {
    const header = ["device", ...steps];
    const rows = [...this.#rows].map(([title, cells]) => [title, ...steps.map((step) => cells.get(step) ?? "-")]);
    const widths = header.map((name, column) => Math.max(name.length, ...rows.map((row) => row[column]?.length ?? 0)));
    return [header, widths.map((width) => "-".repeat(width)), ...rows]
      .map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" | ")} |\n`)
      .join("");
  }
}
