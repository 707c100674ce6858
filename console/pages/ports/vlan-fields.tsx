/** Fields that offer the device's VLANs with their names. */
import { type ReactNode, useId, useState } from "react";
import type { DevicePorts } from "../../../contract/api/ports/routes.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { TextField } from "../../components/text-field.tsx";

export type Vlans = DevicePorts["vlans"];
/** Each is a value and its label. */
export type Choices<Value extends string = string> = readonly (readonly [Value, string])[];

interface ChoiceProps<Value extends string> {
  readonly label: string;
  readonly choices: Choices<Value>;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export function ChoiceField<Value extends string>({ label, choices, value, onChange }: ChoiceProps<Value>): ReactNode {
  const id = useId();
  return (
    <div className="form-field">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={({ target }) => onChange(target.value as Value)}>
        {choices.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}

function vlanChoices(vlans: Vlans): Choices {
  return vlans.map(({ id, name = "" }) => [String(id), visibleText(`${String(id)} ${name}`).trim()]);
}

const OTHER = "other";

interface VlanProps extends ChoiceProps<string> {
  readonly vlans: Vlans;
}

/** A configuration need not list every VLAN, for example with VTP, so another ID can be typed. */
export function VlanField({ label, choices, vlans, value, onChange }: VlanProps): ReactNode {
  const [isTyped, setTyped] = useState(false);
  const [first] = useState(value);
  const listed = [...choices, ...vlanChoices(vlans)];
  const unlisted: Choices = listed.some(([each]) => each === first) ? [] : [[first, first]];
  const choose = (chosen: string): void => {
    setTyped(chosen === OTHER);
    onChange(chosen === OTHER ? "" : chosen);
  };
  return (
    <>
      <ChoiceField
        label={label}
        choices={[...unlisted, ...listed, [OTHER, "Another VLAN…"]]}
        value={isTyped ? OTHER : value}
        onChange={choose}
      />
      {isTyped && (
        <TextField label={`${label} ID`} type="number" min={1} max={4094} required {...{ value, onChange }} />
      )}
    </>
  );
}

interface ListProps extends Omit<VlanProps, "choices"> {
  readonly required: boolean;
}

export function VlanListField({ label, vlans, required, value, onChange }: ListProps): ReactNode {
  const listed = value.split(/[\s,]+/u).filter((each) => each !== "" && each !== "all");
  const offered = vlanChoices(vlans).filter(([id]) => !listed.includes(id));
  return (
    <>
      <TextField hint="Such as 10, 20-29, or all." {...{ label, required, value, onChange }} />
      {offered.length > 0 && (
        <ChoiceField
          label="VLANs of the device"
          choices={[["", "Pick one for the list"], ...offered]}
          value=""
          onChange={(id) => onChange([...listed, id].join(", "))}
        />
      )}
    </>
  );
}
