/** What a plan says beside its operations, a line each: findings, and why items of services go or stay. */
import { counted, warningText } from "../device/scope-text.ts";
import type { Finding, LeftAlone } from "../finding.ts";
import type { PlanDirection, ServiceLine } from "../documents/plan-document.ts";
import { valueText, visibleText } from "./value-text.ts";

const UNVERIFIABLE = {
  "secret-key": "the secret is sealed under another key",
  "secret-text": "the device shows the secret with another text at each read",
  "opaque-encoding": "the opaque content is encoded in another way",
  "trimmed-default": "the device shows no defaults, and this one selects a case only by being written",
} as const;

const UNMANAGED = {
  none: "Unmanaged, not changed",
  differs: "Desired, but not active on the device",
  unverified: "Unmanaged; its desired configuration is not verified or sent",
  deleted: "Also deletes an unmanaged node that Tenure cannot restore",
} as const;

/** One finding in a line. */
export function describeFinding(finding: Finding, direction: PlanDirection): string {
  return visibleText(findingText(finding, direction));
}

function findingText(finding: Finding, direction: PlanDirection): string {
  switch (finding.kind) {
    case "explicitness":
      return `${finding.path}: ${valueText(finding.value)} is in effect on both sides, written ${finding.desired === "set" ? "only in desired state" : "only on the device"}`;
    case "server-default":
      return `${finding.path}: the device reports ${valueText(finding.found)} as default, the schema says ${valueText(finding.schemaDefault)}`;
    case "when-false":
      return `${finding.path}: not sent, since no device takes it while this is false: ${finding.when}`;
    case "leaf-list-defaults":
      return `${finding.path}: the default values ${valueText(finding.value)} ${finding.use === "begins" ? "come into use" : "go out of use"}`;
    case "unverifiable":
      return `${finding.path}: cannot be compared, ${UNVERIFIABLE[finding.reason]}`;
    case "left-alone":
      return `left alone: ${finding.path}: ${leftAloneText(finding)}`;
    case "unmanaged":
      return `${UNMANAGED[finding.effect ?? "none"]}: ${finding.path}: ${finding.message}`;
    case "read-warning":
      return warningText(finding);
    case "secret-literal":
      return `Warning: ${finding.path}: ${finding.message}`;
    case "excluded-modules":
      return `Not compared: ${counted(finding.count, "module")} outside the managed model family`;
    case "reference-cycle":
      return `these need each other and go in one edit: ${finding.paths.join(", ")}`;
    case "drift": {
      const found =
        finding.op === "move"
          ? "stands at another place"
          : `expected ${valueText(finding.expected)}, found ${valueText(finding.found)}`;
      if (finding.scope === "unrelated") return `unrelated drift, left alone: ${finding.path}: ${found}`;
      return direction === "accept"
        ? `desired state takes what the device has: ${finding.path}: ${found}`
        : `drift that this plan overwrites: ${finding.path}: ${found}`;
    }
    case "taken-along":
      return takenAlongText(finding);
    case "validation": {
      const tag = finding.errorAppTag === undefined ? "" : ` (${finding.errorAppTag})`;
      const error = finding.severity === "error" ? ", an error by the validation policy" : "";
      return `breaks a rule of the device's modules${error}: ${finding.path}: ${finding.message}${tag}`;
    }
    case "management-path-unknown":
      return `not in this configuration: the ${finding.missing.join(" and the ")} by which Tenure comes in; whether an operation locks it out is for you to see`;
    case "validation-standing":
      return `rules of the device's modules that are broken already and stay so: ${String(finding.count)}`;
  }
}

function leftAloneText({ reason, found, message, by }: LeftAlone): string {
  switch (reason) {
    case "device-made":
      return `the device made ${valueText(found)} by itself`;
    case "undeletable":
      return `desired state lacks it, and this kind of device keeps ${valueText(found)}`;
    case "delete-refused":
      return `desired state lacks it, and the device refused to delete ${valueText(found)}: ${message ?? ""}`;
    case "needed":
      return `${by ?? "something"}, which the device keeps, refers to ${valueText(found)} here`;
    case "reserved":
      return "desired state has it, and it is the device's own business";
    case "secret-changed":
      return "the device shows another text than when it was given the desired secret; a plan with just this --path decides";
  }
}

function takenAlongText({ path, reason, for: cause }: Extract<Finding, { readonly kind: "taken-along" }>): string {
  switch (reason) {
    case "ancestor":
      return `comes along: ${path}, with nothing but what it must have: ${cause} stands in it`;
    case "case":
      return `comes along: ${path}: the choice that ${cause} is part of changes as a whole`;
    case "user-order":
      return `comes along: the order of ${path}: ${cause} has its place in it`;
    case "referenced":
      return `comes along: ${path}: ${cause} refers to it`;
    case "referrer":
      return `comes along: ${path}: it refers to ${cause}, which goes`;
    case "demanding":
      return `comes along: ${path} goes: it cannot stand without ${cause}`;
  }
}

/** Why an item of a service goes or stays. */
export function describeServiceLine(line: ServiceLine): string {
  return visibleText(serviceLineText(line));
}

function serviceLineText(line: ServiceLine): string {
  switch (line.kind) {
    case "removed": {
      const existed =
        line.existedSince === undefined
          ? ""
          : `, existed before the service since revision ${String(line.existedSince)}`;
      const value = line.existedValue === undefined ? "" : ` with value ${valueText(line.existedValue)}`;
      return `goes: ${line.path}${line.unowned === true ? ", owned by nobody" : ""}${existed}${value}`;
    }
    case "kept": {
      const value = line.value === undefined ? "" : ` at ${valueText(line.value)}`;
      return `stays: ${line.path}${value}, set by ${line.setBy}: ${keptText(line)}`;
    }
    case "overrides":
      if (line.requirement !== undefined)
        return `overrides ${line.overridden}: ${line.path} is no longer ${line.requirement}`;
      return `overrides ${line.overridden}: ${line.path}: ${valueText(line.before)} -> ${valueText(line.after)}`;
    case "taken":
      return `owns from now on: ${line.path}, there since revision ${String(line.since)}`;
    case "missing":
      return line.found === undefined
        ? `depends on ${line.path}, which is not there`
        : `depends on ${line.path} at ${valueText(line.required)}, which is ${valueText(line.found)}`;
  }
}

function keptText({ reason, keptBy, heldBy = [] }: Extract<ServiceLine, { readonly kind: "kept" }>): string {
  const holders = heldBy.join(", ");
  switch (reason) {
    case "owned":
    case "depended-on":
      return [
        ...keptBy.map(
          ({ service, relation, path = "it" }) => `${service} ${relation === "owns" ? "owns" : "depends on"} ${path}`,
        ),
        ...heldBy.map((path) => `${path} refers to it`),
      ].join("; ");
    case "referenced":
      return `referred to by ${holders}`;
    case "on-remove-keep":
      return "the service is to leave it (onRemove: keep)";
    case "holds-others":
      return `it holds what stays: ${holders}`;
    case "holds-unowned":
      return `it holds what no service owns: ${holders}`;
  }
}
