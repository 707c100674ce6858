/** The devices of a change, by names or a selector, and the syntax that they take. */
import { type ReactNode, type Ref, useId } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { isSelector, selectDevices } from "../../../model/device-selector.ts";
import { compareNames, deviceRanges } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { Links } from "../../components/links.tsx";
import { Sentence } from "../../components/text.tsx";
import { TextField } from "../../components/text-field.tsx";

/** Devices that can all be changed, or else none. */
export interface Targets {
  readonly devices: readonly DeviceView[];
  readonly problem?: string;
}

const SUGGESTIONS = 20;

/** `taken` are the devices that have other lines in the same change. */
export function targetsOf(
  typed: string,
  all: readonly DeviceView[],
  isOwn: (device: DeviceView) => boolean,
  taken: ReadonlySet<DeviceView>,
): Targets {
  const found = lookUp(typed, all);
  const obstacles: readonly (readonly [string, (device: DeviceView) => boolean])[] = [
    ["You do not have the operator role on", (device) => !isOwn(device)],
    ["Tenure can only read", ({ isReadOnly }) => isReadOnly === true],
    ["Tenure has not yet imported", ({ sync }) => sync.kind === "not-imported"],
    ["A device can have only one text, and there is one above for", (device) => taken.has(device)],
  ];
  for (const [text, applies] of obstacles) {
    const names = found.devices.filter(applies).map(({ name }) => name);
    if (names.length > 0) return { devices: [], problem: `${text} ${deviceRanges(names)}.` };
  }
  return found;
}

function lookUp(typed: string, all: readonly DeviceView[]): Targets {
  const text = typed.replace(/^[\s,]+|[\s,]+$/gu, "");
  if (text === "") return { devices: [] };
  if (/^[\w.\s,-]+$/u.test(text) || !isSelector(text)) return named(text.split(/[\s,]+/u), all);
  const found = selectDevices(text, all);
  if (found.kind === "ok") return { devices: found.value.toSorted((a, b) => compareNames(a.name, b.name)) };
  const { message = "", expected = "" } = found.diagnostics[0] ?? {};
  return { devices: [], problem: `${message}. Expected ${expected}.` };
}

function named(names: readonly string[], all: readonly DeviceView[]): Targets {
  const known = new Map(all.map((device) => [device.name, device]));
  const missing = names.find((name) => !known.has(name));
  if (missing !== undefined) return { devices: [], problem: `There is no device ${missing}.` };
  return { devices: [...new Set(names)].flatMap((name) => known.get(name) ?? []) };
}

interface FieldProps {
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly targets: Targets;
  /** The names to suggest. */
  readonly names: readonly string[];
  readonly ref: Ref<HTMLInputElement>;
}

export function DeviceField({ value, onChange, targets, names, ref }: FieldProps): ReactNode {
  const list = useId();
  const head = value.slice(0, value.lastIndexOf(",") + 1);
  const last = value.slice(head.length).trim();
  const suggested = names.filter((name) => name.includes(last) && name !== last).sort(compareNames);
  return (
    <>
      <TextField
        label="Devices"
        placeholder="e.g. sw1,sw2 or site=ams"
        autoCapitalize="none"
        spellCheck={false}
        aria-invalid={targets.problem !== undefined}
        hint={
          <span role="status">
            <Resolved targets={targets} />
          </span>
        }
        value={value}
        onChange={onChange}
        list={list}
        ref={ref}
      />
      <datalist id={list}>
        {suggested.slice(0, SUGGESTIONS).map((name) => (
          <option key={name} value={head + name} />
        ))}
      </datalist>
    </>
  );
}

function Resolved({ targets: { devices, problem } }: Pick<FieldProps, "targets">): ReactNode {
  if (problem !== undefined)
    return (
      <span className="danger">
        <Sentence>{problem}</Sentence>
      </span>
    );
  if (devices.length === 0) return "Names with commas between them, or a selector of labels.";
  return (
    <>
      {counted(devices.length, "device")}: <Links to="devices" names={devices.map(({ name }) => name)} most={4} />
    </>
  );
}

/** Only a hint: the server decides by the device's modules. */
function syntaxOf({ provider, profile: { name = "" } }: DeviceView): string {
  if (provider === "cli") return "the lines of configuration mode, with “no” to remove one";
  if (name.includes("junos")) return "Junos set and delete commands, text in braces, or XML";
  if (name.includes("srlinux")) return "SR Linux set and delete commands, text in braces, or JSON";
  return "XML, JSON or YAML of the YANG model, from its top level";
}

export function SyntaxHint({ devices }: Pick<Targets, "devices">): ReactNode {
  const groups = [...Map.groupBy(devices, syntaxOf)];
  const hints = groups.map(([syntax, same]) => {
    const names = groups.length === 1 ? "" : ` for ${deviceRanges(same.map(({ name }) => name))}`;
    return `Write ${syntax}${names}.`;
  });
  const closing =
    groups.length > 1
      ? "If one text cannot fit them all, add lines for other devices below."
      : "Everything else on a device stays as it is.";
  return (
    <p className="hint">
      <Sentence>{groups.length === 0 ? "Choose devices to see their syntax." : [...hints, closing].join(" ")}</Sentence>
    </p>
  );
}
