/** The controls for single values. An empty control means that the parameter is not set. */
import { type FieldProps, type RJSFSchema, optionsList } from "@rjsf/utils";
import { type ChangeEvent, type ReactNode, useState } from "react";
import { visibleText } from "../../../../model/visible-text.ts";
import { isPlaceholder, isReference } from "../../../../services/review/parameter-secrets.ts";
import { useControl } from "./field.tsx";
import { SHOWN_DEFAULT, keywordsOf, listOf } from "./form-schema.ts";
import { checkedValue, integerValue, isExact, scalarText, yamlText, yamlValue } from "./form-values.ts";

type Props = FieldProps<unknown>;
type TextEvent = ChangeEvent<HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement>;

function useField({ fieldPathId: { path }, required, onChange, schema }: Props) {
  const set = (value: unknown): void => {
    onChange(value, path);
  };
  const read =
    (parse: (text: string) => unknown) =>
    ({ target: { value } }: TextEvent): void => {
      set(value === "" ? undefined : parse(value));
    };
  const fallback = keywordsOf(schema)[SHOWN_DEFAULT];
  const placeholder = fallback === undefined ? undefined : `Default: ${visibleText(yamlText(fallback))}`;
  return { control: useControl(["parameters", ...path], required), set, read, placeholder };
}

export function choicesOf(schema: RJSFSchema): readonly unknown[] | undefined {
  if (schema.const !== undefined) return [schema.const];
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives?.every((each) => "const" in keywordsOf(each)) === false) return undefined;
  return (
    optionsList(schema)?.map(({ value }): unknown => value) ?? (schema.type === "boolean" ? [true, false] : undefined)
  );
}

export function ChoiceControl(props: Props): ReactNode {
  const { control, read, placeholder = "Not set" } = useField(props);
  const { formData: value, schema } = props;
  const isCurrent = (choice: unknown): boolean => JSON.stringify(choice) === JSON.stringify(checkedValue(value));
  const known = choicesOf(schema) ?? [];
  const isSet = value !== undefined && value !== null;
  const choices = !isSet || known.some(isCurrent) ? known : [...known, checkedValue(value)];
  return (
    <select {...control} value={isSet ? choices.findIndex(isCurrent) : ""} onChange={read((at) => choices[Number(at)])}>
      <option value="">{placeholder}</option>
      {choices.map((choice, index) => (
        <option key={index} value={index}>
          {visibleText(scalarText(choice))}
        </option>
      ))}
    </select>
  );
}

/** Not `type="number"`, which rounds large integers and refuses `0x8100`. */
export function TextControl(props: Props): ReactNode {
  const { control, read, placeholder } = useField(props);
  const { formData: value, schema } = props;
  const text = scalarText(value);
  const [isInteger] = useState(schema.type !== "string" || isExact(value));
  const [isMultiLine] = useState(
    text.includes("\n") || schema.contentMediaType !== undefined || (schema.maxLength ?? 0) > 255,
  );
  const shared = { ...control, value: text, placeholder, spellCheck: false, autoCapitalize: "off" };
  const onChange = read((typed) => (isInteger ? integerValue(typed.trim()) : typed));
  return isMultiLine ? (
    <textarea {...shared} rows={4} onChange={onChange} />
  ) : (
    <>
      <input {...shared} autoComplete="off" list={`${control.id}:examples`} onChange={onChange} />
      <datalist id={`${control.id}:examples`}>
        {listOf(schema.examples).map((each, index) => (
          <option key={index} value={visibleText(scalarText(each))} />
        ))}
      </datalist>
    </>
  );
}

/** For a value whose schema gives no single shape. */
export function YamlControl(props: Props): ReactNode {
  const { control, read, placeholder } = useField(props);
  const [initial] = useState(() => yamlText(props.formData));
  return (
    <textarea
      {...control}
      className="yaml"
      rows={initial.split("\n").length}
      spellCheck={false}
      autoCapitalize="off"
      placeholder={placeholder}
      defaultValue={initial}
      onChange={read(yamlValue)}
    />
  );
}

export function SecretControl(props: Props): ReactNode {
  const { control, set, read } = useField(props);
  const { formData: value, schema, registry, name } = props;
  const validator = registry.schemaUtils.getValidator();
  const takesReference =
    isReference(value) || validator.isValid(schema, { secretRef: "env:NAME" }, registry.rootSchema);
  const [form, setForm] = useState(takesReference && typeof value !== "string" ? "reference" : "value");
  const changeForm = ({ target }: TextEvent): void => {
    setForm(target.value);
    set(undefined);
  };
  const replace = (): void => {
    setForm(takesReference ? "reference" : "value");
    set(undefined);
  };
  if (isPlaceholder(value))
    return (
      <div className="row">
        <input {...control} readOnly value="Stored secret, kept unchanged" />
        <button type="button" aria-label={`Replace ${visibleText(name)}`} onClick={replace}>
          Replace
        </button>
      </div>
    );
  return (
    <div className="row">
      {form === "reference" ? (
        <input
          {...control}
          key="reference"
          placeholder="env:NAME, file:/PATH or command:/PATH"
          autoComplete="off"
          value={isReference(value) ? value.secretRef : ""}
          onChange={read((secretRef) => ({ secretRef }))}
        />
      ) : (
        // Uncontrolled, because React would copy the value into an attribute.
        <input {...control} key="value" type="password" autoComplete="new-password" onChange={read(String)} />
      )}
      {takesReference && schema.type !== "object" && (
        <select aria-label={`Source of ${visibleText(name)}`} value={form} onChange={changeForm}>
          <option value="reference">Reference</option>
          <option value="value">Value, stored in clear text</option>
        </select>
      )}
    </div>
  );
}
