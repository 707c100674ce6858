/** `tenure load` in the browser. */
import { type ReactNode, useMemo, useRef, useState } from "react";
import { useLocation, useNavigate } from "react-router";
import { PLACEHOLDER, placeholderLines } from "../../../codec/cli/typed/omit-secrets.ts";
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
import { DeviceField, SyntaxHint, targetsOf } from "./device-field.tsx";
import { type Draft, endDraft, storeDraft, storedDraft } from "./draft.ts";
import { Editor, type EditorHandle } from "./editor.tsx";
import { PermissionFields } from "./permission-fields.tsx";
import { type Problem, Problems, SOURCE, problemsOf } from "./problems.tsx";
import { proposalAddress, useMayChange } from "./propose-link.tsx";
import { ChangesCard, CheckRow, SubmitCard } from "./request-cards.tsx";

const EDITOR_LABEL = "Configuration lines";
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

/** The devices are sent by name, so that a selector cannot add one after the check. */
async function sendLines(
  { devices, text }: { readonly devices: readonly string[]; readonly text: string },
  options: SentOptions,
): Promise<StartedSubmission> {
  if (placeholderLines(text).length > 0) throw new Error("Enter the omitted secrets first.");
  const edit = { kind: "load", file: { name: SOURCE, text } } as const;
  return api.call("POST /v1/edits", { body: { ...options, devices: [...devices], edit } });
}

interface DraftState {
  readonly draft: Draft;
  /** As the page found it. */
  readonly restored: Draft | undefined;
  readonly isKept: boolean;
  readonly change: (fields: Partial<Draft>) => void;
}

/** Devices in the address replace those of the stored draft. */
function useDraft(user: string): DraftState {
  const location = useLocation();
  const { search } = location;
  const state: unknown = location.state;
  const navigate = useNavigate();
  const [restored] = useState(() => storedDraft(user));
  const linked = new URLSearchParams(search).get("devices") ?? (typeof state === "string" ? state : restored?.devices);
  const [draft, setDraft] = useState<Draft>({ text: "", details: {}, ...restored, devices: linked ?? "" });
  const [isKept, setKept] = useState(true);
  // The editor reports outside React's events, so another field may change before the next render.
  const latest = useRef(draft);
  const change = (fields: Partial<Draft>): void => {
    latest.current = { ...latest.current, ...fields };
    setDraft(latest.current);
    setKept(storeDraft(user, latest.current));
    if (fields.devices === undefined) return;
    const address = proposalAddress(fields.devices);
    void navigate({ search: address.search }, { replace: true, state: address.state });
  };
  return { draft, restored, isKept, change };
}

interface ProposalProps {
  readonly user: string;
  readonly all: readonly DeviceView[];
  readonly onDiscard: () => void;
}

function Proposal({ user, all, onDiscard }: ProposalProps): ReactNode {
  const { draft, restored, isKept, change } = useDraft(user);
  const editor = useRef<EditorHandle>(null);
  const targets = targetsOf(draft.devices, all, useRoleOn("operator"));
  const devices = targets.devices.map(({ name }) => name);
  const request = useCheckedRequest({ devices, text: draft.text }, sendLines, () => endDraft(user));
  const omitted = placeholderLines(draft.text);
  const omissions = useMemo(() => omitted.map(omission), [omitted.join()]);
  const errors = useMemo(() => problemsOf(request.checkError), [request.checkError]);
  const marks = useMemo(() => [...omissions, ...errors], [omissions, errors]);
  const goTo = (line: number): void => editor.current?.goTo(line);
  const suggested = all.filter(useMayChange()).map(({ name }) => name);
  const discard = draft.text !== "" && (
    <button type="button" onClick={onDiscard}>
      Discard draft
    </button>
  );
  return (
    <>
      {restored !== undefined && <Restored restored={restored} devices={draft.devices} />}
      <Card title="Configuration" tools={discard}>
        <div className="stack padded">
          <DeviceField
            value={draft.devices}
            onChange={(text) => change({ devices: text })}
            targets={targets}
            names={suggested}
          />
          <div className="form-field">
            <span className="editor-label" aria-hidden>
              {EDITOR_LABEL}
            </span>
            <Editor
              ref={editor}
              label={EDITOR_LABEL}
              initial={draft.text}
              onChange={(text) => change({ text })}
              problems={marks}
            />
            <SyntaxHint devices={targets.devices} />
          </div>
          <Notice
            tone="warn"
            title="No draft is kept"
            lines={isKept ? [] : ["The text is too long. A reload loses it."]}
          />
          <Problems title="The draft was kept without its secrets" problems={omissions} onGoTo={goTo} />
          <Problems
            title={request.isOutdated ? "Errors of the last check" : "Errors"}
            problems={errors}
            onGoTo={goTo}
          />
          <PermissionFields
            request={request}
            names={devices.length > 1 ? [...FOR_ONE_DEVICE, "policy"] : FOR_ONE_DEVICE}
          />
          <CheckRow request={request} obstacle={obstacleOf(devices, draft.text, omitted)} />
        </div>
      </Card>
      <ChangesCard request={request} unchanged="These lines change nothing." />
      <SubmitCard request={request} details={draft.details} onChange={(details) => change({ details })} />
    </>
  );
}

function obstacleOf(devices: readonly string[], text: string, omitted: readonly number[]): string | undefined {
  if (devices.length === 0) return "Choose the devices first.";
  if (text.trim() === "") return "Paste or type the lines first.";
  return omitted.length > 0 ? "Enter the omitted secrets first." : undefined;
}

function omission(line: number): Problem {
  return { line, message: `Replace ${PLACEHOLDER} with the secret and the rest of its line.`, advice: [] };
}

function Restored({ restored, devices }: { readonly restored: Draft; readonly devices: string }): ReactNode {
  if (restored.devices === devices || restored.devices === "")
    return <p className="notice busy">This is your unsubmitted draft.</p>;
  return (
    <p className="notice warn">
      This is your unsubmitted draft. You wrote it for <Text>{clipped(restored.devices, 200)}</Text>.
    </p>
  );
}
