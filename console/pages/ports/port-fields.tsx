/** The settings of one or several ports. The mode decides which others there are. */
import type { ReactNode } from "react";
import type { PortSettings } from "../../../contract/api/ports/routes.ts";
import { TextField } from "../../components/text-field.tsx";
import { DEFAULT_VLAN, type PortDraft } from "./port-draft.ts";
import { ChoiceField, type Choices, VlanField, VlanListField, type Vlans } from "./vlan-fields.tsx";

interface FieldsProps {
  readonly ports: readonly PortSettings[];
  readonly vlans: Vlans;
  readonly initial: PortDraft;
  readonly draft: PortDraft;
  readonly onChange: (fields: Partial<PortDraft>) => void;
}

const KEEP = "Keep as it is";
const STATES: Choices<PortDraft["state"]> = [
  ["enabled", "Enabled"],
  ["shutdown", "Shut down"],
];
const SWITCHED: Choices<PortDraft["mode"]> = [
  ["access", "Access"],
  ["trunk", "Trunk"],
];
const ROUTED: Choices<PortDraft["mode"]> = [["routed", "Routed"]];
const ACTIONS: Choices<PortDraft["vlanAction"]> = [
  ["add", "Add VLANs"],
  ["remove", "Remove VLANs"],
  ["replace", "Replace all VLANs"],
];
const LIST_LABELS = { add: "VLANs to add", remove: "VLANs to remove", replace: "Trunk VLANs" };

const keeping = (initial: string): Choices<""> => (initial === "" ? [["", KEEP]] : []);

export function PortFields(props: FieldsProps): ReactNode {
  const { ports, initial, draft, onChange } = props;
  const hasOwnDescriptions = new Set(ports.map(({ description }) => description)).size > 1;
  const canRoute = ports.length === 1 || initial.mode === "routed";
  return (
    <>
      <div className="form-row">
        <div className="stack">
          <TextField
            label="Description"
            autoFocus
            maxLength={1000}
            placeholder={hasOwnDescriptions ? KEEP : "None"}
            disabled={draft.deletesDescriptions}
            value={draft.description}
            onChange={(description) => onChange({ description })}
          />
          {hasOwnDescriptions && (
            <label className="row">
              <input
                type="checkbox"
                checked={draft.deletesDescriptions}
                onChange={({ target }) => onChange({ deletesDescriptions: target.checked })}
              />
              Delete the descriptions
            </label>
          )}
        </div>
        <ChoiceField
          label="State"
          choices={[...keeping(initial.state), ...STATES]}
          value={draft.state}
          onChange={(state) => onChange({ state })}
        />
        {!ports.some(({ followsLag }) => followsLag) && (
          <ChoiceField
            label="Mode"
            choices={[...keeping(initial.mode), ...SWITCHED, ...(canRoute ? ROUTED : [])]}
            value={draft.mode}
            onChange={(mode) => onChange({ mode })}
          />
        )}
      </div>
      <ModeFields {...props} />
      {(draft.mode === "access" || draft.mode === "trunk") && ports.some(({ mode }) => mode === "routed") && (
        <p className="notice warn">A routed port loses its addresses and its VRF when it becomes a switchport.</p>
      )}
    </>
  );
}

function ModeFields(props: FieldsProps): ReactNode {
  const { ports, vlans, initial, draft, onChange } = props;
  if (ports.some(({ followsLag }) => followsLag))
    return <p className="hint">A member of a LAG has the VLANs of that LAG. To change them, edit the LAG.</p>;
  if (draft.mode === "trunk") return <TrunkFields {...props} />;
  if (draft.mode === "access") {
    const unset: Choices = [["", initial.mode === "access" ? KEEP : "Choose a VLAN"]];
    return (
      <div className="form-row">
        <VlanField
          label="Access VLAN"
          choices={initial.accessVlan === "" ? unset : []}
          vlans={vlans}
          value={draft.accessVlan}
          onChange={(accessVlan) => onChange({ accessVlan })}
        />
      </div>
    );
  }
  const hint = draft.mode === "" && <p className="hint">To set VLANs, choose a mode.</p>;
  if (ports.length > 1) return hint;
  return (
    <>
      {hint}
      <TextField
        label="Addresses"
        hint="Each with its prefix length, such as 192.0.2.1/24, 2001:db8::1/64. The first is the primary address."
        value={draft.addresses}
        onChange={(addresses) => onChange({ addresses })}
      />
    </>
  );
}

function TrunkFields({ ports, vlans, initial, draft, onChange }: FieldsProps): ReactNode {
  return (
    <div className="form-row">
      {ports.length > 1 && (
        <ChoiceField
          label="On each trunk"
          choices={ACTIONS}
          value={draft.vlanAction}
          onChange={(vlanAction) => onChange({ vlanAction })}
        />
      )}
      <VlanListField
        label={LIST_LABELS[draft.vlanAction]}
        vlans={vlans}
        required={initial.trunkVlans !== ""}
        value={draft.trunkVlans}
        onChange={(trunkVlans) => onChange({ trunkVlans })}
      />
      <VlanField
        label="Native VLAN"
        choices={[...keeping(initial.nativeVlan), [DEFAULT_VLAN, "The device's default"]]}
        vlans={vlans}
        value={draft.nativeVlan}
        onChange={(nativeVlan) => onChange({ nativeVlan })}
      />
    </div>
  );
}
