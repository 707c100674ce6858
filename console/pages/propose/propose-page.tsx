/** `tenure load` in the browser. */
import { type ReactNode, useMemo, useRef, useState } from "react";
import { useLocation, useNavigate } from "react-router";
import { placeholderLines } from "../../../codec/cli/typed/omit-secrets.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { clipped } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Loaded, Notice } from "../../components/feedback.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { Text } from "../../components/text.tsx";
import { useRole, useRoleOn, useSession } from "../identity/session.ts";
import { type SentOptions, useCheckedRequest } from "./checked-request.ts";
import { type Targets, targetsOf } from "./device-field.tsx";
import { type Draft, type Part, endDraft, storeDraft, storedDraft } from "./draft.ts";
import { PartFields } from "./part-fields.tsx";
import { PermissionFields } from "./permission-fields.tsx";
import { Problems, problemsOf, sourceName } from "./problems.tsx";
import { proposalAddress, useMayChange } from "./propose-link.tsx";
import { ChangesCard, CheckRow, SubmitCard } from "./request-cards.tsx";

const FOR_ONE_DEVICE = ["managementPath", "unmatchedLines", "includeDrift"] as const;

export function ProposePage(): ReactNode {
  const user = useSession().data?.user?.name ?? "";
  const devices = useRoute("GET /v1/devices", {});
  const [discarded, setDiscarded] = useState(0);
  const discard = (): void => {
    endDraft(user);
    setDiscarded(discarded + 1);
  };
  return (
    <>
      <PageHeader title="Propose a change" about="Nothing is sent to a device until the change is approved." />
      {useRole("operator") ? (
        <Loaded query={devices}>
          {(all) => <Proposal key={`${discarded} ${user}`} user={user} all={all} onDiscard={discard} />}
        </Loaded>
      ) : (
        <p className="notice busy">You need the operator role to propose a change.</p>
      )}
    </>
  );
}

interface DeviceLines {
  readonly devices: string[];
  readonly file: { readonly name: string; readonly text: string };
}

/** The devices are sent by name, so that a selector cannot add one after the check. */
async function sendLines(parts: readonly DeviceLines[], options: SentOptions): Promise<StartedSubmission> {
  const [first, ...also] = parts;
  const obstacle = obstacleOf(parts);
  if (first === undefined || obstacle !== undefined) throw new Error(obstacle);
  const edit = { kind: "load", file: first.file, ...(also.length > 0 && { also }) } as const;
  return api.call("POST /v1/edits", { body: { ...options, devices: first.devices, edit } });
}

interface DraftState {
  readonly draft: Draft;
  /** As the page found it. */
  readonly restored: Draft | undefined;
  readonly isKept: boolean;
  readonly change: (edit: (draft: Draft) => Partial<Draft>) => void;
}

function firstDevices(draft: Draft | undefined): string {
  return draft?.parts[0]?.devices ?? "";
}

/** Devices in the address replace those of the stored draft's first part. */
function useDraft(user: string): DraftState {
  const location = useLocation();
  const { search } = location;
  const state: unknown = location.state;
  const navigate = useNavigate();
  const [restored] = useState(() => storedDraft(user));
  const linked =
    new URLSearchParams(search).get("devices") ?? (typeof state === "string" ? state : firstDevices(restored));
  const [first, ...others] = restored?.parts ?? [];
  const [draft, setDraft] = useState<Draft>({
    parts: [{ key: 1, text: "", ...first, devices: linked }, ...others],
    details: restored?.details ?? {},
  });
  const [isKept, setKept] = useState(true);
  // The editor reports outside React's events, so another field may change before the next render.
  const latest = useRef(draft);
  const change: DraftState["change"] = (edit) => {
    const before = latest.current;
    latest.current = { ...before, ...edit(before) };
    setDraft(latest.current);
    setKept(storeDraft(user, latest.current));
    if (firstDevices(latest.current) === firstDevices(before)) return;
    const address = proposalAddress(firstDevices(latest.current));
    void navigate({ search: address.search }, { replace: true, state: address.state });
  };
  return { draft, restored, isKept, change };
}

function useTargets(parts: readonly Part[], all: readonly DeviceView[]): readonly (readonly [Part, Targets])[] {
  const isOwn = useRoleOn("operator");
  const taken = new Set<DeviceView>();
  return parts.map((part) => {
    const targets = targetsOf(part.devices, all, isOwn, taken);
    for (const device of targets.devices) taken.add(device);
    return [part, targets];
  });
}

interface ProposalProps {
  readonly user: string;
  readonly all: readonly DeviceView[];
  readonly onDiscard: () => void;
}

function Proposal({ user, all, onDiscard }: ProposalProps): ReactNode {
  const { draft, restored, isKept, change } = useDraft(user);
  const [addedKey, setAddedKey] = useState<number>();
  const addButton = useRef<HTMLButtonElement>(null);
  const targeted = useTargets(draft.parts, all);
  const lines = targeted.map(([{ key, text }, { devices }]) => ({
    devices: devices.map(({ name }) => name),
    file: { name: sourceName(key), text },
  }));
  const request = useCheckedRequest(lines, sendLines, () => endDraft(user));
  const errors = useMemo(() => problemsOf(request.checkError), [request.checkError]);
  const errorsTitle = request.isOutdated ? "Errors of the last check" : "Errors";
  const suggested = all.filter(useMayChange()).map(({ name }) => name);
  const add = (): void => {
    // A key is not used again, because the last check may have errors for a removed part.
    const key = Math.max(addedKey ?? 0, restored?.parts.length ?? 1) + 1;
    setAddedKey(key);
    change(({ parts }) => ({ parts: [...parts, { key, devices: "", text: "" }] }));
  };
  const edit = (key: number, fields: Partial<Part>): void =>
    change(({ parts }) => ({ parts: parts.map((each) => (each.key === key ? { ...each, ...fields } : each)) }));
  const remove = (key: number): void => {
    change(({ parts }) => ({ parts: parts.filter((each) => each.key !== key) }));
    addButton.current?.focus();
  };
  const discard = draft.parts.some(({ text }) => text !== "") && (
    <button type="button" onClick={onDiscard}>
      Discard draft
    </button>
  );
  return (
    <>
      {restored !== undefined && <Restored written={firstDevices(restored)} devices={firstDevices(draft)} />}
      <Card title="Configuration" tools={discard}>
        <div className="stack padded">
          {targeted.map(([part, targets], index) => (
            <PartFields
              key={part.key}
              title={targeted.length > 1 ? `Text ${index + 1}` : undefined}
              takesFocus={part.key === addedKey}
              onChange={(fields) => edit(part.key, fields)}
              onRemove={() => remove(part.key)}
              part={part}
              targets={targets}
              suggested={suggested}
              errors={errors}
              errorsTitle={errorsTitle}
            />
          ))}
          <div className="row">
            <button type="button" ref={addButton} onClick={add}>
              Add lines for other devices
            </button>
            <span className="muted">For example, for the other end of a link.</span>
          </div>
          <Notice
            tone="warn"
            title="No draft is kept"
            lines={isKept ? [] : ["The text is too long. A reload loses it."]}
          />
          <Problems title={errorsTitle} problems={errors.filter(({ source }) => source === undefined)} />
          <PermissionFields
            request={request}
            names={lines.flatMap(({ devices }) => devices).length > 1 ? [...FOR_ONE_DEVICE, "policy"] : FOR_ONE_DEVICE}
          />
          <CheckRow request={request} obstacle={obstacleOf(lines)} />
        </div>
      </Card>
      <ChangesCard request={request} unchanged="These lines change nothing." />
      <SubmitCard request={request} details={draft.details} onChange={(details) => change(() => ({ details }))} />
    </>
  );
}

function obstacleOf(parts: readonly DeviceLines[]): string | undefined {
  for (const [index, { devices, file }] of parts.entries()) {
    const where = parts.length > 1 ? ` of text ${index + 1}` : "";
    if (devices.length === 0) return `Choose the devices${where} first.`;
    if (file.text.trim() === "") return `Paste or type the lines${where} first.`;
    if (placeholderLines(file.text).length > 0) return `Enter the omitted secrets${where} first.`;
  }
  return undefined;
}

function Restored({ written, devices }: Readonly<Record<"written" | "devices", string>>): ReactNode {
  if (written === devices || written === "") return <p className="notice busy">This is your unsubmitted draft.</p>;
  return (
    <p className="notice warn">
      This is your unsubmitted draft. You wrote it for <Text>{clipped(written, 200)}</Text>.
    </p>
  );
}
