/** The markup of objects, lists and their entries. */
import type { FormProps } from "@rjsf/core";
import {
  ADDITIONAL_PROPERTY_FLAG,
  type ArrayFieldItemTemplateProps,
  type ArrayFieldTemplateProps,
  type FieldTemplateProps,
  type ObjectFieldTemplateProps,
  type RJSFSchema,
  canExpand,
} from "@rjsf/utils";
import type { KeyboardEvent, ReactNode } from "react";
import { visibleText } from "../../../../model/visible-text.ts";
import { entriesOf } from "../../../../services/discovery/document-text.ts";
import type { FieldPath } from "../../../../services/review/parameter-secrets.ts";
import { Field, Group, fieldId, pathLabel } from "./field.tsx";
import { SHOWN_DEFAULT, keywordsOf } from "./form-schema.ts";
import { yamlText } from "./form-values.ts";

interface ActionProps {
  readonly text: string;
  /** Tells the many buttons with one text apart. */
  readonly path: FieldPath;
  readonly onClick: () => void;
  readonly disabled?: boolean;
}

function Action({ text, path, onClick, disabled }: ActionProps): ReactNode {
  const label = visibleText(`${text}: ${pathLabel(path) || "parameters"}`);
  return (
    <button
      type="button"
      aria-label={label}
      disabled={disabled}
      onClick={() => {
        onClick();
      }}
    >
      {text}
    </button>
  );
}

function FieldTemplate(props: FieldTemplateProps<unknown>): ReactNode {
  const { fieldPathId, schema, uiSchema, required, rawDescription, children, onKeyRenameBlur, onRemoveProperty } =
    props;
  const path = ["parameters", ...fieldPathId.path];
  const control = keywordsOf(uiSchema)["ui:control"];
  if (path.length === 1 && control === undefined) return <div className="fields">{children}</div>;
  const isEntry = typeof path.at(-1) === "number";
  const isAdditional = ADDITIONAL_PROPERTY_FLAG in schema;
  const label = isEntry ? pathLabel(path.slice(-2)) : props.label || "parameters";
  const hint = [rawDescription, rangeText(schema), control === "yaml" ? "Write the value in YAML." : undefined];
  const shared = { path, label, hint: hint.filter(Boolean).join(" "), required: required === true && !isEntry };
  const field =
    control === undefined ? (
      <Group {...shared}>
        {children}
        <Presence {...props} />
      </Group>
    ) : (
      <Field {...shared} label={isAdditional ? `Value of ${label}` : label}>
        {children}
      </Field>
    );
  if (!isAdditional) return field;
  return (
    <div className="entry">
      <div className="field">
        <label htmlFor={`${fieldId(path)}:key`}>Key</label>
        <input
          key={label}
          id={`${fieldId(path)}:key`}
          defaultValue={label}
          onBlur={onKeyRenameBlur}
          onKeyDown={leaveOnEnter}
        />
      </div>
      {field}
      <Action text="Remove" path={fieldPathId.path} onClick={onRemoveProperty} />
    </div>
  );
}

/** A key is renamed when its field is left, so Enter must not submit the form with the old one. */
function leaveOnEnter(event: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== "Enter") return;
  event.preventDefault();
  event.currentTarget.blur();
}

function rangeText({ minimum, maximum }: RJSFSchema): string | undefined {
  if (minimum === undefined) return maximum === undefined ? undefined : `At most ${String(maximum)}.`;
  return maximum === undefined ? `At least ${String(minimum)}.` : `From ${String(minimum)} to ${String(maximum)}.`;
}

/** An empty list or object differs from one that is not set, which takes its default. */
function Presence({
  formData: value,
  schema,
  required,
  fieldPathId: { path },
  onChange,
}: FieldTemplateProps<unknown>): ReactNode {
  if (typeof path.at(-1) === "number" || ADDITIONAL_PROPERTY_FLAG in schema) return null;
  const fallback = keywordsOf(schema)[SHOWN_DEFAULT];
  const set = (next: unknown) => (): void => {
    onChange(next, path);
  };
  if (value !== undefined)
    return required === true || entriesOf(value).length > 0 ? null : (
      <p className="row hint">
        Set and empty.{" "}
        <Action text={fallback === undefined ? "Unset" : "Use the default"} path={path} onClick={set(undefined)} />
      </p>
    );
  const canBeEmpty = (schema.minItems ?? 0) === 0 && schema.required === undefined;
  const needsEmpty = canBeEmpty && (required === true || entriesOf(fallback).length > 0);
  if (fallback === undefined && !needsEmpty) return null;
  return (
    <p className="row hint">
      {fallback !== undefined && `Default: ${visibleText(yamlText(fallback).replaceAll("\n", " "))}`}
      {needsEmpty && <Action text="Leave empty" path={path} onClick={set(schema.type === "array" ? [] : {})} />}
    </p>
  );
}

function ObjectFieldTemplate(props: ObjectFieldTemplateProps<unknown>): ReactNode {
  const { properties, schema, uiSchema, formData, fieldPathId, onAddProperty } = props;
  const canAdd = Boolean(canExpand(schema, uiSchema, formData));
  return (
    <>
      {properties.map(({ content }) => content)}
      {properties.length === 0 && !canAdd && <p className="muted">None.</p>}
      {canAdd && (
        <div>
          <Action text="Add key" path={fieldPathId.path} onClick={onAddProperty} />
        </div>
      )}
    </>
  );
}

function ArrayFieldTemplate({ items, canAdd, fieldPathId, onAddClick }: ArrayFieldTemplateProps<unknown>): ReactNode {
  return (
    <>
      {items}
      {canAdd === true && (
        <div>
          <Action text="Add entry" path={fieldPathId.path} onClick={onAddClick} />
        </div>
      )}
    </>
  );
}

function ArrayFieldItemTemplate({ children, buttonsProps }: ArrayFieldItemTemplateProps<unknown>): ReactNode {
  const { fieldPathId, hasMoveUp, hasMoveDown, hasRemove, onMoveUpItem, onMoveDownItem, onRemoveItem } = buttonsProps;
  const { path } = fieldPathId;
  return (
    <div className="entry">
      {children}
      <div className="row">
        <Action text="Up" path={path} disabled={!hasMoveUp} onClick={onMoveUpItem} />
        <Action text="Down" path={path} disabled={!hasMoveDown} onClick={onMoveDownItem} />
        <Action text="Remove" path={path} disabled={!hasRemove} onClick={onRemoveItem} />
      </div>
    </div>
  );
}

export const TEMPLATES: NonNullable<FormProps<unknown>["templates"]> = {
  FieldTemplate,
  ObjectFieldTemplate,
  ArrayFieldTemplate,
  ArrayFieldItemTemplate,
  ButtonTemplates: { SubmitButton: () => null },
};
