/** A button for a change that needs no other input. Its dialog asks for the title, ticket and window, and opens the plan. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useNavigate } from "react-router";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { url } from "../../api/request.ts";
import { finished } from "../../api/submissions.ts";
import { Failure } from "../../components/feedback.tsx";
import { CloseButton, FormDialog } from "../../components/form-dialog.tsx";
import { Sentence } from "../../components/text.tsx";
import type { Permissions } from "../propose/checked-request.ts";
import { RefusalOptions } from "../propose/permission-fields.tsx";
import { LabelFields, type RequestDetails, RequestFields, requestBody } from "./request-fields.tsx";

interface ButtonProps {
  readonly label: string;
  /** What the plan will do. */
  readonly about: string;
  /** For a change that writes to no device. */
  readonly hasNoWindow?: boolean;
  readonly send: (options: RequestDetails & Omit<Permissions, "includeDrift">) => Promise<StartedSubmission>;
}

export function RequestButton(props: ButtonProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" title={props.about} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {props.label}…
      </button>
      {isOpen && <RequestDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

function RequestDialog({
  label,
  about,
  hasNoWindow,
  send,
  onClose,
}: ButtonProps & { readonly onClose: () => void }): ReactNode {
  const Fields = hasNoWindow === true ? LabelFields : RequestFields;
  const navigate = useNavigate();
  const [details, setDetails] = useState<RequestDetails>({});
  const [permissions, setPermissions] = useState<Permissions>({});
  const submit = useMutation({
    mutationFn: async () => {
      const started = await send({ ...requestBody(details), ...permissions });
      return { view: await finished(started), warnings: started.warnings?.map(({ message }) => message) };
    },
    onSuccess: async ({ view, warnings }) => {
      onClose();
      if (view.kind === "planned") await navigate(url`/plans/${view.plan.plan}`, { state: warnings });
    },
  });
  return (
    <FormDialog title={label} onSubmit={() => !submit.isPending && submit.mutate()} onClose={onClose}>
      <p>
        <Sentence>{`${about} You see the plan next, and nothing changes until it is approved.`}</Sentence>
      </p>
      <Fields value={details} onChange={setDetails} />
      <Failure error={submit.error} />
      <RefusalOptions error={submit.error} value={permissions} onChange={setPermissions} />
      <div className="row">
        <button type="submit" className="primary" aria-disabled={submit.isPending}>
          {submit.isPending ? "Planning…" : "Submit for approval"}
        </button>
        <CloseButton>Cancel</CloseButton>
      </div>
    </FormDialog>
  );
}
