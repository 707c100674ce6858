/** The operations that turn the configuration of one file into that of another. */
import type { ReadTree } from "../../../codec/data-scope.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { type Children, type DataNode, type DataTree, childrenIn } from "../../../model/tree.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compareGoal } from "../../../plan/device/compare-device.ts";
import { DesiredScope } from "../../../plan/device/scope/desired-scope.ts";
import { plainDevice } from "../../../plan/device/device-words.ts";
import { endangeredNodes } from "../../../plan/device/scope/unmanaged-guard.ts";
import { withoutReserved } from "../../../plan/device/without-nodes.ts";
import { unmanagedDeletes } from "../../../plan/section/scope-checks.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import { secretConcealer } from "./marked-secrets.ts";
import type { ServerDefaultsMode } from "../../../plan/compare/compare.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { Finding } from "../../../plan/finding.ts";
import type { Operation } from "../../../plan/operation.ts";
import type { ProtocolForm } from "../../../plan/render/protocol-form.ts";

export interface ComparisonOptions {
  readonly defaults: ServerDefaultsMode;
  readonly allowDeleteUnmanaged?: readonly string[];
  readonly as: "ops" | ProtocolForm;
}

export interface Compared {
  readonly operations: readonly Operation[];
  readonly findings: readonly Finding[];
}

export interface FileComparison {
  readonly observed: DataTree;
  readonly expected: DataTree;
  readonly clear: Compared;
  /** With secrets redacted. */
  readonly shown: Compared;
  readonly scopeErrors: readonly Diagnostic[];
}

export function compareFiles(
  whole: DataTree,
  read: ReadTree,
  profile: DeviceProfile | undefined,
  options: ComparisonOptions,
): FileComparison {
  const { unmanaged = [], readWarnings = [] } = read;
  const device = profile === undefined ? plainDevice : { ...plainDevice, quirks: profile.quirks };
  const scope = new DesiredScope(profile, unmanaged, [whole]);
  const desired = scope.index.prune(whole);
  const observed = withoutReserved(read, device.quirks);
  const between = (one: DataTree, other: DataTree): Compared => {
    const compared = compareGoal(one, other, { defaultsMode: options.defaults, device });
    const ordered = orderOperations(one.schema, compared.operations, { softReferences: device.quirks.softReferences });
    return { operations: ordered.operations, findings: [...compared.findings, ...ordered.findings] };
  };
  const clear = between(desired, observed);
  const { operations } = clear;
  const conceal = secretConcealer([desired, observed], profile);
  const shown = operations.length + clear.findings.length === 0 ? clear : between(conceal(desired), conceal(observed));
  const expected = applyOperations(observed, operations);
  const endangered = endangeredNodes({ planned: observed, expected, operations }, unmanaged, options.as);
  const isCli = dialectOf(observed.schema) !== undefined;
  const findings = [
    ...shown.findings,
    ...scope.findings(whole, new Set(endangered.keys())),
    ...readWarnings.map((warning): Finding => ({ kind: "read-warning", ...warning })),
  ];
  return {
    observed,
    expected: isCli ? { ...expected, roots: inOrderOf(desired.roots, expected.roots) } : expected,
    clear,
    shown: { ...shown, findings },
    scopeErrors: unmanagedDeletes(endangered, options.allowDeleteUnmanaged ?? [], observed.schema),
  };
}

/** No operation places a line without a number, such as FRR's `access-list A deny any`. In a file, its place is its meaning. */
function inOrderOf(written: Children, children: Children): Children {
  const ordered = new Map<string, DataNode>();
  for (const key of new Set([...written.keys(), ...children.keys()])) {
    const node = children.get(key);
    if (node === undefined) continue;
    const inner = "children" in node && { children: inOrderOf(childrenIn(written.get(key)), node.children) };
    ordered.set(key, { ...node, ...inner });
  }
  return ordered;
}
