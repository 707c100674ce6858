/** The link state of a device's ports, which is known only after it was read from the device. */
import { type UseMutationResult, useMutation } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { ApiError, api } from "../../api/request.ts";

export interface LinkStates {
  readonly readAt: string;
  /** By port. */
  readonly states: ReadonlyMap<string, { readonly up: boolean; readonly state: string }>;
}

export function useLinkRead(device: string): UseMutationResult<LinkStates, Error, void> {
  return useMutation({
    mutationFn: async () => {
      const { run } = await api.call("POST /v1/state-reads", { body: { devices: [device], kind: "Interface" } });
      const params = { kind: "state", id: run.slice(run.indexOf("/") + 1) };
      for (;;) {
        const view = await api.call("GET /v1/runs/:kind/:id", { params, query: { wait: 20 } });
        if (view.kind === "failed") throw new ApiError(view.error);
        if (view.kind !== "completed" || view.runKind !== "state") continue;
        const [read] = view.result.devices;
        if (read?.error !== undefined) throw new Error(`Link state was not read: ${read.error.message}`);
        if (read === undefined || read.unsupported.length > 0) throw new Error("This device reports no link state.");
        return { readAt: new Date().toISOString(), states: new Map(read.resources.map((each) => [each.name, each])) };
      }
    },
  });
}

export function LinkState({ links, port }: { readonly links: LinkStates; readonly port: string }): ReactNode {
  const link = links.states.get(port);
  if (link === undefined) return <span className="muted">unknown</span>;
  return <span className={`badge ${link.up ? "good" : "warn"}`}>{link.state.replaceAll("-", " ")}</span>;
}
