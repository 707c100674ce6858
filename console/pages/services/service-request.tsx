/** Asks for the plan that removes a service, or that compiles it again. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useNavigate } from "react-router";
import type { ServiceDetail } from "../../../contract/api/services/views.ts";
import { api, url } from "../../api/request.ts";
import { finished } from "../../api/submissions.ts";
import { Notice, errorLines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { type RequestDetails, RequestFields, requestBody } from "../changes/request-fields.tsx";
import type { Permissions } from "../propose/checked-request.ts";
import { RefusalOptions } from "../propose/permission-fields.tsx";

export type ServiceAction = "remove" | "refresh";

const TEXTS: Readonly<Record<ServiceAction, { readonly title: string; readonly about: string }>> = {
  remove: {
    title: "Remove this service",
    about: "The plan shows what is deleted from the devices. Configuration that another service uses stays.",
  },
  refresh: {
    title: "Refresh this service",
    about: "The plan restores the service’s overridden values, and uses its present inputs.",
  },
};

interface RequestProps {
  readonly service: ServiceDetail;
  readonly action: ServiceAction;
  readonly onClose: () => void;
}

export function ServiceRequest({ service: { name }, action, onClose }: RequestProps): ReactNode {
  const navigate = useNavigate();
  const [details, setDetails] = useState<RequestDetails>({});
  const [permissions, setPermissions] = useState<Permissions>({});
  const submit = useMutation({
    mutationFn: async () => {
      const body = { mode: "plan", ...requestBody(details), ...permissions } as const;
      const started =
        action === "remove"
          ? api.call("POST /v1/services/:service/removal", { params: { service: name }, body })
          : api.call("POST /v1/service-refreshes", { body: { ...body, services: [name] } });
      return finished(await started);
    },
    onSuccess: (view) => view.kind === "planned" && navigate(url`/plans/${view.plan.plan}`),
  });
  return (
    <Card title={TEXTS[action].title}>
      <form
        className="stack padded"
        onSubmit={(event) => {
          event.preventDefault();
          if (!submit.isPending) submit.mutate();
        }}
      >
        <p>{TEXTS[action].about}</p>
        <RequestFields value={details} onChange={setDetails} />
        <Notice tone="bad" title="Not submitted" lines={submit.error === null ? [] : errorLines(submit.error)} />
        <RefusalOptions error={submit.error} value={permissions} onChange={setPermissions} />
        <div className="row">
          <button type="submit" className="primary" aria-disabled={submit.isPending}>
            {submit.isPending ? "Planning…" : "Submit for approval"}
          </button>
          <button type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Card>
  );
}
