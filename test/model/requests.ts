/** The API requests for what the model asks. */
import { isAclEntry } from "./access-list.ts";
import { documentFor, instanceDocument } from "./documents.ts";
import type { Ask } from "./plan.ts";
import { negationLines } from "./negations.ts";
import { entryPath, pathOf } from "./notation.ts";
import { isEntry } from "./ordered-list.ts";
import { CLI } from "./reference.ts";
import { EXCEPTED } from "./routes.ts";
import type { Check } from "./steps.ts";

const commitId = (commit: number): string => String(commit).padStart(40, "0");

export function filesOf(documents: readonly object[], directory: string | undefined): object[] {
  return documents.map((document) => ({
    name: `${(document as { name: string }).name}.yaml`,
    text: JSON.stringify(document),
    directory,
  }));
}

/** The route and body that make the request. */
export function requestFor(ask: Ask): readonly [string, object] {
  switch (ask.kind) {
    case "put": {
      const { instances, documents = {}, directory, repair = true, commit } = ask;
      const all = [
        ...instances.map(instanceDocument),
        ...Object.entries(documents).map((each) => documentFor(...each)),
      ];
      const ancestors = Array.from({ length: commit ?? 0 }, (_, index) => commitId(index));
      // The model has one checkout, which is never behind.
      const whole = directory === undefined ? {} : { directories: [directory], prune: true, allowDiverged: !commit };
      return [
        "/services",
        { files: filesOf(all, directory), ...whole, repair, commit: commit && { id: commitId(commit), ancestors } },
      ];
    }
    case "refresh-service":
      return ["/service-refreshes", { services: ask.services }];
    case "sync":
      return ["/sources/netbox/sync", {}];
    case "decommission":
      return ["/decommissions", { devices: [ask.device] }];
    case "remove":
      return [`/services/${ask.service}/removal`, { keep: ask.keep }];
    case "edit": {
      const [device, node] = ask.place.split(" ");
      const value = node!.includes("=") ? undefined : ask.value;
      const isListed = isEntry(ask.place) || isAclEntry(ask.place);
      const path = isListed && value === undefined ? entryPath(ask.place) : pathOf(ask.place);
      return [
        "/edits",
        {
          devices: [device],
          edit: { kind: ask.value === undefined ? "delete" : "set", path, value },
        },
      ];
    }
    case "negate": {
      const file = { name: "negations.cfg", text: negationLines(ask.servers).join("\n") };
      return ["/edits", { devices: [CLI], edit: { kind: "load", file } }];
    }
    case "rollback":
      return ["/rollbacks", { to: ask.revision }];
    case "revert":
      return [`/plans/${ask.plan.id}/revert`, {}];
    case "accept":
      return ["/plans", { devices: [ask.device], direction: "accept" }];
    case "enforce":
      return ["/plans", { devices: ask.devices, direction: "enforce" }];
  }
}

export function checksFor(check: Check): object[] {
  const except = check === "except" ? [EXCEPTED] : undefined;
  return [{ check: "state", devices: [CLI], except, delay: "0s", settle: "0s", hold: "0s" }];
}

/** Undefined if an agent cannot ask for it. */
export function agentChangeFor(ask: Ask): object | undefined {
  const [, body] = requestFor(ask);
  if (ask.kind === "edit") return { kind: "edit", ...body };
  if (ask.kind === "remove" && !ask.keep) return { kind: "remove", service: ask.service };
  if (ask.kind !== "put" || ask.directory !== undefined) return undefined;
  const { files } = body as { files: readonly { text: string }[] };
  return { kind: "put", documents: files.map(({ text }) => text).join("\n---\n") };
}
