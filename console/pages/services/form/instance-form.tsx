import { useMutation } from "@tanstack/react-query";
import { type ChangeEvent, type ReactNode, type SyntheticEvent, useEffect, useRef, useState } from "react";
import { Link, useNavigate } from "react-router";
import type { ServiceForm } from "../../../../contract/api/services/views.ts";
import { url } from "../../../api/request.ts";
import { Failure, Notice } from "../../../components/feedback.tsx";
import { Card } from "../../../components/page-header.tsx";
import { Text } from "../../../components/text.tsx";
import { Field, Problems, fieldId, pathLabel, useControl } from "./field.tsx";
import { type Draft, type Problem, draftOf, targetsOf } from "./instance-draft.ts";
import { ParameterForm } from "./parameter-form.tsx";
import { type Submitted, submitDraft } from "./submit-draft.ts";
import { parameterValidator } from "./validator.ts";

const NO_PROBLEMS: readonly Problem[] = [];

export function InstanceForm({ form }: { readonly form: ServiceForm }): ReactNode {
  const [initial] = useState(() => draftOf(form));
  const [validator] = useState(() => parameterValidator(form.schema, initial.secrets));
  const [draft, setDraft] = useState(initial);
  const change = (fields: Partial<Draft>): void => {
    setDraft((before) => ({ ...before, ...fields }));
  };
  const navigate = useNavigate();
  const put = useMutation({
    mutationFn: async (): Promise<Submitted> => {
      const { errors = [] } = validator.rawValidation<Problem>({}, draft.parameters);
      const problems = [
        ...(draft.name.trim() === "" ? [{ path: ["name"], message: "is required" }] : []),
        ...(targetsOf(draft.targets).length === 0
          ? [{ path: ["targets"], message: "needs a device or selector" }]
          : []),
        ...errors.map(({ path, message }) => ({ path: ["parameters", ...path], message })),
      ];
      return problems.length > 0 ? { kind: "refused", problems } : submitDraft(draft, form);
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
  const isNew = form.instance === undefined;
  return (
    <Problems value={problems}>
      <form className="stack instance-form" noValidate onSubmit={submit}>
        {!isNew && <OriginWarning origin={form.instance.origin} name={initial.name} />}
        <Summary problems={problems} />
        <fieldset className="stack" disabled={put.isPending}>
          <Card title="Instance">
            <InstanceFields draft={draft} isNew={isNew} onChange={change} />
          </Card>
          <Card title="Parameters">
            <div className="padded">
              <ParameterForm
                schema={form.schema}
                secretNames={form.secretParameters}
                validator={validator}
                initial={initial.parameters}
                onChange={(parameters) => {
                  change({ parameters });
                }}
              />
            </div>
          </Card>
          <Failure error={put.error} />
          <div className="row">
            <button type="submit" className="primary">
              Create plan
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

/** A single file leaves no origin, so its absence does not show that there is no file. */
function OriginWarning({ origin, name }: { readonly origin: string | undefined; readonly name: string }): ReactNode {
  const advice = `Make the same change there, or write a new file with: tenure service export ${name} --out DIR`;
  if (origin === undefined)
    return <p className="hint">If a file defines this instance, the next put of that file overwrites this edit.</p>;
  const lines = [
    `It was put from ${origin}. Merges and directory puts keep this edit until its document changes there. That, a repair, or a put of its file alone overwrites this edit.`,
    advice,
  ];
  return <Notice tone="warn" title="This instance comes from files" lines={lines} />;
}

interface FieldsProps {
  readonly draft: Draft;
  readonly isNew: boolean;
  readonly onChange: (fields: Partial<Draft>) => void;
}

function InstanceFields({ draft, isNew, onChange }: FieldsProps): ReactNode {
  const [name, targets, description] = [
    useControl(["name"], true),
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
      {isNew && (
        <Field path={["name"]} label="Name" hint="Lower-case letters, digits and hyphens." required>
          <input {...name} {...bound("name")} {...plain} />
        </Field>
      )}
      <Field
        path={["targets"]}
        label="Targets"
        hint="One device name or selector on each line, such as role=leaf,site=ams."
        required
      >
        <textarea {...targets} {...bound("targets")} {...plain} className="targets" rows={3} />
      </Field>
      <Field path={["description"]} label="Description">
        <textarea {...description} {...bound("description")} rows={1} />
      </Field>
    </div>
  );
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
                  <Text>
                    {pathLabel(path[0] === "parameters" && path.length > 1 ? path.slice(1) : path.slice(0, 1))}
                  </Text>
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
