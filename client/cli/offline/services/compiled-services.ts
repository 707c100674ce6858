/** The result of an offline compilation as data: the status of each service, and the nodes and changes of each device. */
import { type Diagnostic, formatPlace } from "../../../../model/diagnostic.ts";
import type { ValidationFinding } from "../../../../model/validation/finding.ts";
import { displayValue } from "../../../../model/value.ts";
import { emptyInstanceWarning } from "../../../../services/compile/empty-instance.ts";
import type { Yield } from "../../../../services/compile/yield.ts";
import { type Inconsistency, type LinkScope, type ServiceLink, removalOf } from "../../../../services/desired-state.ts";
import type { Allocation } from "../../../../services/instance-details.ts";
import type { Explanation } from "../../../../services/ownership/explanation.ts";
import { linkText } from "../../../../services/ownership/link-index.ts";
import type { PutInstance } from "../../../../services/ownership/propose.ts";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import { effectMessages } from "../../../../services/resources/read-change.ts";
import { reasonsIn } from "../../../../services/status.ts";
import type { ChangedDevice, OfflineCompilation } from "../compile-offline.ts";
import { linkMarks } from "../../../../services/exclusive/link-marks.ts";

export interface CompiledItem {
  readonly service: string;
  readonly relation: "owns" | "depends";
  readonly path: string;
  readonly value?: string;
  readonly absent?: true;
  readonly exclusive?: true;
  readonly scope: LinkScope;
  readonly onRemove: "delete" | "keep";
  /** `file:line:column` of what says it. */
  readonly rule: string;
  /** If a nested definition says it: the definitions from the service's own to that one. */
  readonly chain?: readonly string[];
}

export interface CompiledDevice {
  readonly device: string;
  readonly items: readonly CompiledItem[];
  /** What changes on top of the base, and why. */
  readonly explanations: readonly Explanation[];
  /** Rules of the modules that the base keeps and the result breaks. */
  readonly findings: readonly ValidationFinding[];
  /** What the base loses or opens. Absent: nothing. */
  readonly effects?: readonly string[];
}

export interface CompiledService {
  readonly name: string;
  readonly definition: string;
  readonly version: string;
  /** The first that applies. `empty`: it has no data node on any device. */
  readonly status: "inconsistent" | "waiting" | "empty" | "consistent";
  /** The preconditions that are not met. Absent: none. */
  readonly waiting?: ReturnType<typeof waitingConditions>;
  readonly allocations?: readonly Allocation[];
}

export interface CompiledServices {
  readonly devices: readonly CompiledDevice[];
  readonly services: readonly CompiledService[];
}

export function compiledServices(compilation: OfflineCompilation): CompiledServices {
  return {
    devices: compilation.devices.map((device) => deviceOf(device, compilation)),
    services: compilation.changes.map((change) => serviceOf(change, compilation)),
  };
}

/** One warning or more for each service that is not consistent. */
export function serviceWarnings(compilation: OfflineCompilation): readonly Diagnostic[] {
  return compilation.changes.flatMap((change) => {
    const warning = (code: string, message: string): Diagnostic => ({ code, severity: "warning", message, places: [] });
    const empty = emptyInstanceWarning(change);
    return [
      ...waitingConditions(change).map(({ reason, source, path, device, message }) =>
        warning(reason, `${source}, ${path}: on ${device}: ${message}; add it to the files or to the base`),
      ),
      ...unmetRequirements(change, compilation).map(({ device, path, reason }) =>
        warning("service-inconsistent", `service ${change.name} is inconsistent on ${device}: ${path} is ${reason}`),
      ),
      ...(empty === undefined ? [] : [warning(empty.code, empty.message)]),
    ];
  });
}

function unmetRequirements({ name }: PutInstance, { proposal }: OfflineCompilation): readonly Inconsistency[] {
  return reasonsIn(proposal.body.statuses.find(({ service }) => service === name)?.status);
}

function statusOf(change: PutInstance, compilation: OfflineCompilation): CompiledService["status"] {
  if (unmetRequirements(change, compilation).length > 0) return "inconsistent";
  if (waitingConditions(change).length > 0) return "waiting";
  return emptyInstanceWarning(change) === undefined ? "consistent" : "empty";
}

function serviceOf(change: PutInstance, compilation: OfflineCompilation): CompiledService {
  const waiting = waitingConditions(change);
  const allocations = change.details?.allocations ?? [];
  return {
    name: change.name,
    definition: change.definition.name,
    version: change.definition.version,
    status: statusOf(change, compilation),
    ...(waiting.length > 0 && { waiting }),
    ...(allocations.length > 0 && { allocations }),
  };
}

function deviceOf(
  { name: device, base, after, profile, writes, findings }: ChangedDevice,
  { changes, proposal }: OfflineCompilation,
): CompiledDevice {
  const details = new Map(changes.map(({ name, details }) => [name, details]));
  const links = new Map(
    writes?.putLinks.map((link) => [linkText(link), { ...link, onRemove: removalOf(link, details.get(link.service)) }]),
  );
  const linkOf = (each: Yield): ServiceLink | undefined => links.get(linkText({ ...each, path: each.text }));
  const itemOf = (each: Yield): CompiledItem => ({
    service: each.service,
    relation: each.relation,
    path: each.text,
    ...linkMarks(each),
    ...(each.value === undefined ? {} : { value: displayValue(each.value) }),
    scope: linkOf(each)?.scope ?? each.scope ?? "node",
    onRemove: linkOf(each)?.onRemove ?? each.onRemove,
    rule: formatPlace({ kind: "source", position: each.writer }),
    ...(each.chain && { chain: each.chain.definitions }),
  });
  const effects = after === base || base.roots.size === 0 ? [] : effectMessages(profile, base, after);
  return {
    device,
    items: changes
      .flatMap((change) => change.yields.get(device) ?? [])
      .filter((each) => each.implied !== true || linkOf(each) !== undefined)
      .map(itemOf),
    explanations: proposal.explanations.filter((each) => each.device === device),
    findings,
    ...(effects.length > 0 && { effects }),
  };
}
