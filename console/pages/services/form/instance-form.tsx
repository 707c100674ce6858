import type { ValidatorType } from "@rjsf/utils";
import { useMutation } from "@tanstack/react-query";
import { type ChangeEvent, type ReactNode, type SyntheticEvent, useEffect, useRef, useState } from "react";
import { Link, useNavigate } from "react-router";
import type { ServiceForm } from "../../../../contract/api/services/views.ts";
import { url } from "../../../api/request.ts";
import { Failure } from "../../../components/feedback.tsx";
import { Card } from "../../../components/page-header.tsx";
import { Sentence, Text } from "../../../components/text.tsx";
import { type RequestDetails, RequestFields, requestBody } from "../../changes/request-fields.tsx";
import type { Permissions } from "../../propose/checked-request.ts";
import { RefusalOptions } from "../../propose/permission-fields.tsx";
import { ConsentFields } from "./consent-fields.tsx";
import { Field, Problems, fieldId, pathLabel, useControl } from "./field.tsx";
import { yamlText } from "./form-values.ts";
import {
  type Draft,
  type Problem,
  draftOf,
  isResourceDraft,
  isSameDocument,
  serviceName,
  targetsOf,
} from "./instance-draft.ts";
import { kindSchema } from "./kind-schema.ts";
import { ParameterForm } from "./parameter-form.tsx";
import { type Submitted, submitDraft } from "./submit-draft.ts";
import { parameterValidator } from "./validator.ts";

const NO_PROBLEMS: readonly Problem[] = [];
const NOTHING_TO_CHANGE: Problem = { path: [], message: "Nothing to change: the service already has these values." };

interface FormProps {
  readonly form: ServiceForm;
  /** The first target of a new service: a name or a selector. */
  readonly devices: string;
}

export function InstanceForm({ form, devices }: FormProps): ReactNode {
  const isNew = form.instance === undefined;
  const [initial] = useState(() => ({ ...draftOf(form), ...(isNew && { targets: devices }) }));
  const isResource = isResourceDraft(initial);
  const [schema] = useState(() => (isResource ? kindSchema(form.schema) : form.schema));
  const [validator] = useState(() => parameterValidator(schema, initial.secrets));
  const [draft, setDraft] = useState(initial);
  const [details, setDetails] = useState<RequestDetails>({});
  const [permissions, setPermissions] = useState<Permissions>({});
  const change = (fields: Partial<Draft>): void => {
    setDraft((before) => ({ ...before, ...fields }));
  };
  const navigate = useNavigate();
  const put = useMutation({
    mutationFn: async (): Promise<Submitted> => {
      if (!isNew && isSameDocument(draft, initial)) return { kind: "refused", problems: [NOTHING_TO_CHANGE] };
      const problems = draftProblems(draft, validator);
      if (problems.length > 0) return { kind: "refused", problems };
      return submitDraft(draft, form, { mode: "plan", ...requestBody(details), ...permissions });
    },
  });
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    put.mutate(undefined, {
      onSuccess: (result) => {
        if (result.kind === "planned") void navigate(url`/plans/${result.plan}`);
      },
    });
  };
  const problems = put.data?.kind === "refused" ? put.data.problems : NO_PROBLEMS;
  const refusal = put.data?.kind === "refused" ? (put.data.error ?? null) : put.error;
  return (
    <Problems value={problems}>
      <form className="stack instance-form" noValidate onSubmit={submit}>
        {!isNew && <OriginHint origin={form.instance.origin} />}
        <Summary problems={problems} />
        <fieldset className="stack" disabled={put.isPending}>
          <Card title="Service">
            <InstanceFields draft={draft} isNew={isNew} onChange={change} />
          </Card>
          <Card title={isResource ? "Settings" : "Parameters"}>
            <div className="stack padded">
              <ParameterForm
                schema={schema}
                secretNames={isResource ? undefined : form.secretParameters}
                validator={validator}
                initial={initial.parameters}
                onChange={(parameters) => {
                  change({ parameters });
                }}
              />
              <ConsentFields draft={draft} onChange={change} />
            </div>
          </Card>
          <Card title="Request">
            <div className="stack padded">
              <RequestFields value={details} onChange={setDetails} />
            </div>
          </Card>
          <Failure error={put.error} />
          <RefusalOptions error={refusal} value={permissions} onChange={setPermissions} />
          <div className="row">
            <button type="submit" className="primary">
              Submit for approval
            </button>
            <Link className="button" to={isNew ? "/services" : url`/services/${initial.name}`}>
              Cancel
            </Link>
            <span className="muted" role="status">
              {put.isPending ? "Reading the devices and planning…" : "Nothing changes until the plan is approved."}
            </span>
          </div>
        </fieldset>
      </form>
    </Problems>
  );
}

function draftProblems(draft: Draft, validator: ValidatorType<unknown>): readonly Problem[] {
  const { errors = [] } = validator.rawValidation<Problem>({}, draft.parameters);
  return [
    ...(serviceName(draft) === "" ? [{ path: ["name"], message: "is required" }] : []),
    ...(targetsOf(draft.targets).length === 0 ? [{ path: ["targets"], message: "needs a device or selector" }] : []),
    ...errors.map(({ path, message }) => ({ path: ["parameters", ...path], message })),
  ];
}

/** A single file leaves no origin, so its absence does not show that there is no file. */
function OriginHint({ origin }: { readonly origin: string | undefined }): ReactNode {
  const text =
    origin === undefined
      ? "If a file defines this service, the next put of that file overwrites this edit."
      : `This service belongs to ${origin}. After the change, “tenure pull” writes this edit there. Until then, a change of its file overwrites the edit.`;
  return (
    <p className="hint">
      <Sentence>{text}</Sentence>
    </p>
  );
}

interface FieldsProps {
  readonly draft: Draft;
  readonly isNew: boolean;
  readonly onChange: (fields: Partial<Draft>) => void;
}

function InstanceFields({ draft, isNew, onChange }: FieldsProps): ReactNode {
  const isResource = isResourceDraft(draft);
  const [name, targets, description] = [
    useControl(["name"], !isResource),
    useControl(["targets"], true),
    useControl(["description"]),
  ];
  const bound = (field: "name" | "targets" | "description") => ({
    value: draft[field],
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>): void => {
      onChange({ [field]: target.value });
    },
  });
  const plain = { spellCheck: false, autoCapitalize: "off", autoComplete: "off" };
  return (
    <div className="fields padded">
      <Field
        path={["targets"]}
        label="Devices"
        hint={`One name or selector on each line, such as role=leaf,site=ams. ${reachText(draft)}`}
        required
      >
        <textarea {...targets} {...bound("targets")} {...plain} className="targets" rows={3} />
      </Field>
      {isNew && (
        <Field
          path={["name"]}
          label="Service name"
          hint="Lower-case letters, digits and hyphens."
          required={!isResource}
        >
          <input {...name} {...bound("name")} {...plain} placeholder={serviceName(draft)} />
        </Field>
      )}
      {!isResource && (
        <Field path={["description"]} label="Description">
          <textarea {...description} {...bound("description")} rows={1} />
        </Field>
      )}
    </div>
  );
}

/** The form does not edit `for` and `when`, but they decide what the edit reaches. */
function reachText({ others }: Draft): string {
  const rules = ["for", "when"].filter((key) => key in others).map((key) => `${key} ${yamlText(others[key])}`);
  return rules.length === 0 ? "The change applies to all of them." : `The change applies ${rules.join(", ")}.`;
}

const LABELS: Readonly<Record<string, string>> = { name: "Service name", targets: "Devices" };

function problemLabel([first = "", ...rest]: Problem["path"]): string {
  return first === "parameters" && rest.length > 0 ? pathLabel(rest) : (LABELS[first] ?? String(first));
}

/** Lists every problem, also one that belongs to no visible field, and takes the focus. */
function Summary({ problems }: { readonly problems: readonly Problem[] }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.focus();
  }, [problems]);
  if (problems.length === 0) return null;
  const goTo = (path: Problem["path"]) => (event: SyntheticEvent) => {
    event.preventDefault();
    const fields = path.map((_, index) => document.getElementById(fieldId(path.slice(0, index + 1))));
    fields.findLast((each) => each !== null)?.focus();
  };
  return (
    <div ref={box} className="notice bad" role="alert" tabIndex={-1}>
      <strong>No plan was created</strong>
      <ul className="lines">
        {problems.map(({ path, message }, index) => (
          <li key={index}>
            {path.length > 0 && (
              <>
                <a href={`#${fieldId(path)}`} onClick={goTo(path)}>
                  <Text>{problemLabel(path)}</Text>
                </a>
                {": "}
              </>
            )}
            <Text>{message}</Text>
          </li>
        ))}
      </ul>
    </div>
  );
}
