/** A button for a change that needs no other input. Its dialog asks for the title, ticket and window, and opens the plan. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useId, useState } from "react";
import { useNavigate } from "react-router";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { url } from "../../api/request.ts";
import { finished } from "../../api/submissions.ts";
import { Failure } from "../../components/feedback.tsx";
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

function showModal(dialog: HTMLDialogElement | null): void {
  if (dialog?.open === false) dialog.showModal();
}

function RequestDialog({
  label,
  about,
  hasNoWindow,
  send,
  onClose,
}: ButtonProps & { readonly onClose: () => void }): ReactNode {
  const id = useId();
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
    <dialog ref={showModal} className="card request" aria-labelledby={id} onClose={onClose}>
      <form
        className="stack padded"
        onSubmit={(event) => {
          event.preventDefault();
          if (!submit.isPending) submit.mutate();
        }}
      >
        <h2 id={id}>{label}</h2>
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
          <button type="button" onClick={({ currentTarget }) => currentTarget.closest("dialog")?.close()}>
            Cancel
          </button>
        </div>
      </form>
    </dialog>
  );
}
