/** The rules for an `include` statement (RFC 7950 sections 5.1, 7.1.6 and 12; RFC 6020 section 5.1). */
import type { ModuleReference, YangModule } from "../parse-yang-module.ts";
import type { YangReport } from "../yang-report.ts";

export interface Include {
  readonly module: YangModule;
  /** The submodules through which the module reaches the statement. */
  readonly chain: readonly string[];
  readonly wanted: ModuleReference;
  readonly submodule: YangModule;
  /** The submodule of this name that is already included. */
  readonly other: YangModule | undefined;
}

export function checkInclude({ module, chain, wanted, submodule, other }: Include, report: YangReport): void {
  const { name } = submodule;
  const places = [wanted.position, submodule.statement.position];
  if (submodule.belongsTo !== module.name)
    report.error("wrong-belongs-to", `${name} belongs to ${submodule.belongsTo ?? ""}, not to ${module.name}`, places);
  if (submodule.yangVersion !== module.yangVersion)
    report.error(
      "version-mismatch",
      `${module.name} is YANG ${module.yangVersion} and includes ${name}, which is YANG ${submodule.yangVersion}`,
      places,
    );
  if (module.yangVersion === "1.1" && !module.includes.some((each) => each.name === name))
    report.warning(
      "include-incomplete",
      `${chain.at(-1) ?? module.name} includes ${name}, which module ${module.name} does not include`,
      [wanted.position, module.statement.position],
      { remedy: `include ${name} in module ${module.name}` },
    );
  if (module.yangVersion === "1" && chain.includes(name))
    report.error("circular-include", `include cycle: ${[...chain, name].join(" -> ")}`, places);
  if (other !== undefined && other !== submodule)
    report.error("duplicate-module", `two revisions of submodule ${name} cannot both be included in ${module.name}`, [
      wanted.position,
      other.statement.position,
    ]);
}
