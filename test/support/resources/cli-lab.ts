/** Resources on an IOS, EOS or FRR configuration, with the commands that the planner sends for each change. */
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { cliModel } from "../cli/dialects.ts";
import { ResourceLab, resource } from "./lab.ts";

const PROFILES = { ios: "cisco-ios-cli", eos: "arista-eos-cli", frr: "frr" };

export async function cliLab(platform: keyof typeof PROFILES, config: string) {
  const model = await cliModel(PROFILES[platform]);
  const lab = new ResourceLab(model.schema);
  lab.profile = model.profile;
  lab.load(model.read(config));
  // The secrets of the lab are their own fingerprints.
  const text = (): string => model.print(lab.tree()).replace(/secret test:/gu, "");

  async function commandsOf(change: () => unknown): Promise<string[]> {
    const before = text();
    await change();
    const plan = model.plan(before, text());
    if (plan.kind === "error") throw new Error(plan.diagnostics.map(formatDiagnostic).join("\n"));
    return plan.value.commands.map((each) => each.trim()).filter((each) => each !== "exit");
  }

  return {
    lab,
    model,
    text,
    commandsOf,
    /** The service is named after the kind. */
    put: (kind: string, spec: object, more: object = {}) =>
      commandsOf(() => lab.put([resource(kind, kind.toLowerCase(), spec, more)])),
    remove: (kind: string) => commandsOf(() => lab.remove(kind.toLowerCase())),
    refusal: async (kind: string, spec: object, more: object = {}) => {
      const errors = await lab.refusals([resource(kind, kind.toLowerCase(), spec, more)]);
      return errors.map(({ message }) => message).join("\n");
    },
  };
}
