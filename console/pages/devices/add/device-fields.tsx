import { type ReactNode, useId } from "react";
import type { DeviceOptions } from "../../../../contract/api/devices/views.ts";
import { Notice } from "../../../components/feedback.tsx";
import { Options } from "../../../components/filter-form.tsx";
import { TextField } from "../../../components/text-field.tsx";
import { type DeviceDraft, protocolName } from "./device-draft.ts";

interface FieldsProps {
  readonly options: DeviceOptions;
  readonly draft: DeviceDraft;
  readonly onChange: (change: Partial<DeviceDraft>) => void;
}

const PLAIN = { autoCapitalize: "none", spellCheck: false } as const;

const labelled = (values: readonly string[], label: (value: string) => string = String): Record<string, string> =>
  Object.fromEntries(values.map((value) => [value, label(value)]));

export function DeviceFields({ options, draft, onChange }: FieldsProps): ReactNode {
  const providers = options.providers.map(({ name }) => name);
  const profiles = options.providers.find(({ name }) => name === draft.provider)?.profiles ?? [];
  return (
    <>
      <div className="form-row">
        <TextField
          label="Name"
          placeholder="e.g. ams-sw1"
          required
          maxLength={63}
          {...PLAIN}
          value={draft.name}
          onChange={(name) => onChange({ name })}
        />
        <TextField
          label="Address"
          placeholder="e.g. 192.0.2.1 or 192.0.2.1:830"
          required
          {...PLAIN}
          value={draft.address}
          onChange={(address) => onChange({ address })}
        />
      </div>
      <div className="form-row">
        <SelectField
          label="Protocol"
          options={{ "": "Detect", ...labelled(providers, protocolName) }}
          value={draft.provider}
          onChange={(provider) => onChange({ provider, profile: "" })}
        />
        <SelectField
          label="Profile"
          hint={draft.provider === "" ? "To choose one, first choose the protocol." : undefined}
          options={{ "": "Detect", ...labelled(profiles) }}
          value={draft.profile}
          onChange={(profile) => onChange({ profile })}
        />
      </div>
      <Credentials options={options} draft={draft} onChange={onChange} />
      <TextField
        label="Labels"
        placeholder="Optional, e.g. site=ams, role=access"
        {...PLAIN}
        value={draft.labels}
        onChange={(labels) => onChange({ labels })}
      />
      <MoreSettings draft={draft} onChange={onChange} />
    </>
  );
}

/** By the kind of reference: its name in the list, and the hint of its field. */
const KINDS: Readonly<Record<string, readonly [string, string]>> = {
  env: ["Environment variables", "In capitals. For env:NET, the server reads NET_USERNAME and NET_PASSWORD."],
  file: ["A file", "The path of a JSON file on the server, which has the login."],
  command: ["A program", "The path of a program on the server, which prints the login."],
  agent: ["The server's SSH keys", "For agent:noc, the user name on the device is noc."],
};

function kindOf(pattern: string): readonly [string, string] {
  return KINDS[pattern.slice(0, pattern.indexOf(":"))] ?? ["Other", ""];
}

function Credentials({ options, draft, onChange }: FieldsProps): ReactNode {
  const { credentials, credentialPatterns: patterns } = options;
  if (credentials.length + patterns.length === 0) {
    const setting =
      "Add a reference, such as file:/etc/tenure/net.json, to auth.credentialRefs in the server's config.yaml. Then restart Tenure.";
    return <Notice tone="warn" title="No credentials are allowed" lines={[setting]} />;
  }
  return (
    <div className="form-row">
      <SelectField
        label="Credentials"
        hint="A login that is kept on the Tenure server. The setting auth.credentialRefs allows these."
        required
        options={{
          "": "Choose…",
          ...labelled(credentials),
          ...labelled(patterns, (each) => `${kindOf(each)[0]}: ${each}`),
        }}
        value={draft.credentials}
        onChange={(chosen) => onChange({ credentials: chosen, typedCredentials: chosen.split("*")[0] ?? "" })}
      />
      {patterns.includes(draft.credentials) && (
        <TextField
          label="Reference"
          hint={`${kindOf(draft.credentials)[1]} Never a password.`}
          required
          {...PLAIN}
          value={draft.typedCredentials}
          onChange={(typedCredentials) => onChange({ typedCredentials })}
        />
      )}
    </div>
  );
}

function MoreSettings({ draft, onChange }: Omit<FieldsProps, "options">): ReactNode {
  const id = useId();
  const { length } = draft.modules;
  return (
    <details>
      <summary>More settings</summary>
      <div className="stack">
        <label className="row">
          <input
            type="checkbox"
            checked={draft.legacyAlgorithms}
            onChange={({ target }) => onChange({ legacyAlgorithms: target.checked })}
          />
          Allow legacy SSH algorithms
        </label>
        <div className="form-field">
          <label htmlFor={id}>YANG modules{length > 0 && ` (${length} chosen)`}</label>
          <input
            id={id}
            type="file"
            multiple
            accept=".yang"
            onChange={({ target }) => onChange({ modules: Array.from(target.files ?? []) })}
          />
          <p className="hint">The vendor's files, for gNMI and for a device that does not serve its own.</p>
        </div>
      </div>
    </details>
  );
}

interface SelectProps {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly required?: boolean;
  readonly options: Readonly<Record<string, string>>;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function SelectField({ label, hint, required, options, value, onChange }: SelectProps): ReactNode {
  const id = useId();
  return (
    <div className="form-field">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        required={required}
        aria-describedby={hint && `${id}-hint`}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      >
        <Options options={options} value={value} />
      </select>
      {hint !== undefined && (
        <p id={`${id}-hint`} className="hint">
          {hint}
        </p>
      )}
    </div>
  );
}
