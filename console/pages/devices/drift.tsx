/** Checking for drift, and the two plans that end it. */
import type { UseMutationResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import type { RunResult } from "../../../contract/api/devices/run-results.ts";
import { useAction } from "../../api/queries.ts";
import { ApiError, api } from "../../api/request.ts";
import { Failure, Notice } from "../../components/feedback.tsx";
import { RequestButton } from "../changes/request-button.tsx";
import { useRole, useRoleOn } from "../identity/session.ts";

type DriftCheck = UseMutationResult<RunResult<"drift">, Error, readonly DeviceView[]>;

export function useDriftCheck(): DriftCheck {
  return useAction(async (devices) => {
    const { run } = await api.call("POST /v1/drift-checks", { body: { devices: devices.map(({ id }) => id) } });
    const params = { kind: "drift", id: run.slice(run.indexOf("/") + 1) };
    for (;;) {
      const view = await api.call("GET /v1/runs/:kind/:id", { params, query: { wait: 20 } });
      if (view.kind === "failed") throw new ApiError(view.error);
      if (view.kind === "completed" && view.runKind === "drift") return view.result;
    }
  });
}

interface CheckProps {
  readonly check: DriftCheck;
  readonly devices: readonly DeviceView[];
}

export function CheckButton({ check, devices }: CheckProps): ReactNode {
  const own = devices.filter(useRoleOn("operator"));
  if (!useRole("operator") || (own.length === 0 && devices.length > 0)) return null;
  const imported = own.filter(({ sync }) => sync.kind !== "not-imported");
  const label = own.length < devices.length ? "Check your devices for drift" : "Check for drift";
  return (
    <button type="button" disabled={check.isPending || imported.length === 0} onClick={() => check.mutate(imported)}>
      {check.isPending ? "Checking…" : label}
    </button>
  );
}

export function CheckFailures({ check }: Pick<CheckProps, "check">): ReactNode {
  const names = new Map(check.variables?.map(({ id, name }) => [id, name]));
  const lines = (check.data?.outcomes ?? []).flatMap((outcome) =>
    outcome.kind === "failed" ? `${names.get(outcome.device) ?? outcome.device}: ${outcome.message}` : [],
  );
  return (
    <>
      <Failure error={check.error} />
      <Notice tone="bad" title="Not checked" lines={lines} />
    </>
  );
}

export function DriftPlanButtons({ device }: { readonly device: DeviceView }): ReactNode {
  const { id, name, sync, isReadOnly } = device;
  if (!useRoleOn("operator")(device) || sync.kind !== "drift") return null;
  const button = (direction: "enforce" | "accept", label: string, about: string): ReactNode => (
    <RequestButton
      label={label}
      about={about}
      send={(options) => api.call("POST /v1/plans", { body: { ...options, direction, devices: [id] } })}
    />
  );
  return (
    <fieldset className="row" aria-label={`Drift on ${name}`}>
      {isReadOnly !== true && button("enforce", "Enforce", `Undoes all out-of-band changes on ${name}.`)}
      {button("accept", "Accept", `Takes all out-of-band changes on ${name} into desired state.`)}
    </fieldset>
  );
}
