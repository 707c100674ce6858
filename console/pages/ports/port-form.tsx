/** Edits one or several ports. It submits only the fields that the user changed. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useNavigate } from "react-router";
import type { PortView } from "../../../contract/api/ports/routes.ts";
import { counted, namesText } from "../../../plan/text/value-text.ts";
import { ApiError, api, url } from "../../api/request.ts";
import { finished } from "../../api/submissions.ts";
import { Notice, errorLines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Sentence } from "../../components/text.tsx";
import { type RequestDetails, RequestFields, requestBody } from "../changes/request-fields.tsx";
import type { Permissions } from "../propose/checked-request.ts";
import { RefusalOptions, causesOf } from "../propose/permission-fields.tsx";
import { type Touched, changesOf, draftOf, keptFields } from "./port-draft.ts";
import { PortFields } from "./port-fields.tsx";
import type { Vlans } from "./vlan-fields.tsx";

interface FormProps {
  readonly device: string;
  /** As they were when the form was opened. */
  readonly ports: readonly PortView[];
  readonly vlans: Vlans;
  /** Replaces `ports` with their present values. */
  readonly onReload: () => Promise<void>;
  readonly onClose: () => void;
}

/** The remedy of another diagnostic is for a file or a command. */
function refusalLines(error: Error | null): readonly string[] {
  const { diagnostics = [] } = error instanceof ApiError ? error.body : {};
  const remedies = diagnostics.flatMap(({ code, remedy }) => (code === "port-edit" && remedy) || []);
  return error === null ? [] : [...new Set([...errorLines(error), ...remedies])];
}

export function PortForm({ device, ports, vlans, onReload, onClose }: FormProps): ReactNode {
  const navigate = useNavigate();
  const [details, setDetails] = useState<RequestDetails>({});
  const [permissions, setPermissions] = useState<Permissions>({});
  const settings = ports.flatMap(({ desired }) => desired ?? []);
  const initial = draftOf(settings);
  const [touched, setTouched] = useState<Touched>({ fields: {}, over: initial });
  const kept = keptFields(touched, initial);
  const hasLostField = Object.keys(kept).length < Object.keys(touched.fields).length;
  const draft = { ...initial, ...kept };
  const changes = changesOf(initial, draft);
  const submit = useMutation({
    mutationFn: async () => {
      const expected = ports.map(({ name, digest }) => ({ name, expect: digest }));
      const body = { ports: expected, changes, mode: "plan", ...requestBody(details), ...permissions } as const;
      return finished(await api.call("POST /v1/devices/:device/ports", { params: { device }, body }));
    },
    onSuccess: (view) => view.kind === "planned" && navigate(url`/plans/${view.plan.plan}`),
  });
  const codes = causesOf(submit.error);
  const names = ports.map(({ name }) => name);
  const drifted = ports.flatMap(({ name, differs }) => (differs === true ? name : []));
  const isChanged = Object.keys(changes).length > 0;
  return (
    <Card title={`Edit ${names.length === 1 ? names.join() : counted(names.length, "port")}`}>
      <form
        className="stack padded port-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (isChanged && !submit.isPending) submit.mutate();
        }}
      >
        {names.length > 1 && (
          <p className="muted">
            <Sentence>{`${namesText(names, 24)}. Only the fields that you change are set.`}</Sentence>
          </p>
        )}
        <Notice
          tone="warn"
          title="The device differs from desired state"
          lines={drifted.length === 0 ? [] : [`This form starts from the desired values of ${namesText(drifted)}.`]}
        />
        <Notice
          tone="warn"
          title="Somebody changed the same field"
          lines={hasLostField ? ["The form now shows their value. Enter your change again."] : []}
        />
        <PortFields
          {...{ vlans, initial, draft }}
          key={ports.map(({ digest }) => digest).join()}
          ports={settings}
          onChange={(fields) => setTouched({ fields: { ...kept, ...fields }, over: initial })}
        />
        <hr />
        <RequestFields value={details} onChange={setDetails} />
        <Notice tone="bad" title="Not submitted" lines={refusalLines(submit.error)} />
        <RefusalOptions error={submit.error} value={permissions} onChange={setPermissions} />
        <div className="row">
          <button type="submit" className="primary" disabled={!isChanged} aria-disabled={submit.isPending}>
            {submit.isPending ? "Planning…" : "Submit for approval"}
          </button>
          {codes.includes("service-changed") && (
            <button type="button" onClick={() => void onReload().then(() => submit.reset())}>
              Load the present values
            </button>
          )}
          <button type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Card>
  );
}
