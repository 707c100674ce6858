/**
 * The site compiler: a site model (services, roles, writers of launchd labels) becomes the goal file of one host, in the
 * form of the tendcf contract. Inputs are merged by rules that nobody has to guess: where the contract leaves one open,
 * the choice is marked `Open choice`, and docs/development/design/site-compiler.md lists it with its alternative.
 */
import { type Diagnostic, type Result, failure, ok } from "../model/diagnostic.ts";
import type { ContractSchemas } from "./contract-schemas.ts";
import { hostConflicts } from "./host-conflicts.ts";
import { HOST_KEY, type HostGoal, formatHostGoal, hostGoal } from "./host-goal.ts";
import { servicesOf } from "./host-services.ts";
import { modelConflicts } from "./model-conflicts.ts";
import { type SiteTexts, readSiteModel } from "./read-site-model.ts";
import { valueFaults } from "./rendered-values.ts";
import { type SiteError, fault, note } from "./site-diagnostic.ts";
import { unmatchedRequires } from "./tokens.ts";

export type SitePlatform = "macos" | "linux" | "android";

export interface SiteRequest {
  readonly texts: SiteTexts;
  /** As the site model calls it. */
  readonly host: string;
  readonly platform: SitePlatform;
  /** `ed25519:` and 64 hexadecimal digits in lower case. */
  readonly hostKey: string;
  /** Undefined: nothing is checked against the contract's schemas, and a note says so. */
  readonly contract: ContractSchemas | undefined;
}

export interface CompiledHost {
  readonly goal: HostGoal;
  /** The goal file's bytes: canonical, without final newline. */
  readonly text: string;
}

/**
 * Compiles one host's goal. Guarantees: the order of what the inputs say does not matter, equal models give equal bytes;
 * notes (severity `warning`) come along as warnings. Errors come by stage, all of one stage at once: what the caller says
 * and the form of the inputs; names in the model; what the host has; what goes together there; the goal against the
 * contract. `SiteErrorDiagnosticCode` lists them.
 */
export function compileSite(request: SiteRequest): Result<CompiledHost> {
  const { texts, host, platform, hostKey, contract } = request;
  const said = callerFaults(request);
  const model = readSiteModel(texts, contract);
  if (model.kind === "error") return failure([...said, ...model.diagnostics]);
  if (said.length > 0 || platform !== "macos") return failure(said);

  const misnamed = modelConflicts(model.value);
  if (misnamed.length > 0) return failure(misnamed);

  const services = servicesOf(model.value, { name: host, platform });
  if (services.kind === "error") return services;

  const conflicts = [...hostConflicts(model.value, services.value), ...valueFaults(services.value)];
  if (conflicts.length > 0) return failure(conflicts);

  const goal = hostGoal(model.value, { ...services.value, key: hostKey });
  const refused = contractFaults(goal, contract);
  if (refused.length > 0) return failure(refused);
  const notes: readonly Diagnostic[] = [
    ...services.warnings,
    ...unmatchedRequires(model.value, { ...services.value, name: host }),
    ...(contract === undefined ? [notValidated()] : []),
  ];
  return ok({ goal, text: formatHostGoal(goal) }, notes);
}

function callerFaults({ platform, hostKey }: SiteRequest): readonly SiteError[] {
  const faults: SiteError[] = [];
  if (platform !== "macos")
    faults.push(
      fault("site-platform", `goals for ${platform} cannot be rendered: the contract does not define them yet`, {
        expected: "macos",
      }),
    );
  if (!HOST_KEY.test(hostKey))
    faults.push(
      fault("site-host-key", `${JSON.stringify(hostKey)} is not a valid host key`, {
        expected: "ed25519: and 64 hexadecimal digits in lower case",
      }),
    );
  return faults;
}

/** The checks before leave nothing for this one to find, unless the contract has changed. */
function contractFaults(goal: HostGoal, contract: ContractSchemas | undefined): readonly SiteError[] {
  return (contract?.errorsOf("goal-file", goal) ?? []).map(({ instancePath, message = "is invalid" }) => ({
    ...fault("site-schema", `the goal violates the contract: ${message}`, {
      remedy: "check that the contract uses schema version 1",
    }),
    places: [{ kind: "field", path: instancePath }],
  }));
}

function notValidated() {
  return note(
    "site-not-validated",
    "NOTHING WAS SCHEMA-VALIDATED: the inputs and the goal were not checked against the tendcf contract",
    { remedy: "--tendcf DIR or TENDCF_DIR=DIR with a checkout of the contract" },
  );
}
