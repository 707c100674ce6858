/** `tenure device add` and `tenure import`, in steps. A failure before the device is added returns to the filled form. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { Link, useNavigate } from "react-router";
import type { DeviceOptions } from "../../../../contract/api/devices/views.ts";
import { useRoute } from "../../../api/queries.ts";
import { ApiError, url } from "../../../api/request.ts";
import { Loaded, Notice, errorLines } from "../../../components/feedback.tsx";
import { PageHeader } from "../../../components/page-header.tsx";
import { useRole } from "../../identity/session.ts";
import { importDevice } from "../first-import.tsx";
import { ContactFailure } from "./contact-failure.tsx";
import { type Presented, type Probed, add, probe, readKey } from "./contact-steps.ts";
import { type DeviceDraft, EMPTY_DRAFT, requestOf } from "./device-draft.ts";
import { DeviceFields } from "./device-fields.tsx";
import { Findings, PresentedKey } from "./findings.tsx";

type Step =
  | { readonly kind: "form" }
  | { readonly kind: "key"; readonly presented: Presented }
  | { readonly kind: "review"; readonly probed: Probed }
  | { readonly kind: "import"; readonly id: string; readonly name: string };

const STEPS = {
  form: { title: "Device", button: "Continue", progress: "Reading the device's key. No credentials are sent…" },
  key: {
    title: "Fingerprint",
    button: "Confirm and log in",
    progress: "Logging in, and finding the protocol and profile…",
  },
  review: { title: "Review", button: "Add and import", progress: "Adding the device…" },
  import: { title: "Import", button: "Import again", progress: "The device is added. Importing its configuration…" },
} as const;

export function AddDevicePage(): ReactNode {
  const isAdmin = useRole("admin");
  const options = useRoute("GET /v1/device-options", {}, { enabled: isAdmin });
  return (
    <>
      <PageHeader title="Add a device" about="Tenure reads the device and writes nothing to it." />
      {isAdmin ? (
        <Loaded query={options}>{(loaded) => <Steps options={loaded} />}</Loaded>
      ) : (
        <Notice tone="warn" title="Not allowed" lines={["Only an admin can add a device."]} />
      )}
    </>
  );
}

/** Does the work of a step and returns the next one. Undefined: the device is imported. */
async function take(step: Step, draft: DeviceDraft): Promise<Step | undefined> {
  switch (step.kind) {
    case "form":
      return { kind: "key", presented: await readKey(await requestOf(draft)) };
    case "key":
      return { kind: "review", probed: await probe(step.presented) };
    case "review":
      return { kind: "import", id: await add(step.probed), name: step.probed.request.name };
    case "import":
      await importDevice(step.id);
      return undefined;
  }
}

/** The form drops a typed secret, and offers the profiles of the CLI if none of them matched. */
function corrected(draft: DeviceDraft, error: Error): DeviceDraft {
  const code = error instanceof ApiError ? error.body.code : undefined;
  if (code === "typed-secret") return { ...draft, typedCredentials: draft.credentials.split("*")[0] ?? "" };
  return code === "unknown-platform" ? { ...draft, provider: "cli" } : draft;
}

function Steps({ options }: { readonly options: DeviceOptions }): ReactNode {
  const [only = "", second] = options.credentials;
  const [draft, setDraft] = useState({ ...EMPTY_DRAFT, credentials: second === undefined ? only : "" });
  const [step, setStep] = useState<Step>({ kind: "form" });
  const navigate = useNavigate();
  const work = useMutation({ mutationFn: (present: Step) => take(present, draft) });
  const advance = (present: Step): void =>
    work.mutate(present, {
      onSuccess: (next) => {
        if (next === undefined) void navigate(url`/devices/${draft.name.trim()}`);
        else setStep(next);
      },
      onError: (error) => {
        setDraft(corrected(draft, error));
        if (present.kind !== "import") setStep({ kind: "form" });
      },
    });
  const form = useRef<HTMLFormElement>(null);
  // The focus leaves the button, so that a second Enter cannot confirm a key that nobody has read.
  useEffect(() => {
    if (step.kind !== "form") form.current?.focus();
    if (step.kind === "import") advance(step);
  }, [step]);
  const hasCredentials = options.credentials.length + options.credentialPatterns.length > 0;
  const { title, button, progress } = STEPS[step.kind];
  return (
    <form
      ref={form}
      className="card padded stack short-form add-device"
      aria-label={title}
      tabIndex={-1}
      onSubmit={(event) => {
        event.preventDefault();
        advance(step);
      }}
    >
      <ol className="add-steps">
        {Object.entries(STEPS).map(([kind, each]) => (
          <li key={kind} aria-current={kind === step.kind ? "step" : undefined}>
            {each.title}
          </li>
        ))}
      </ol>
      {work.error !== null && step.kind === "form" && <ContactFailure error={work.error} />}
      {work.error !== null && step.kind === "import" && (
        <Notice tone="bad" title="The device is added, but its import failed" lines={errorLines(work.error)} />
      )}
      <fieldset className="stack" disabled={work.isPending}>
        {step.kind === "form" && (
          <DeviceFields options={options} draft={draft} onChange={(change) => setDraft({ ...draft, ...change })} />
        )}
        {step.kind === "key" && <PresentedKey presented={step.presented} />}
        {step.kind === "review" && <Findings probed={step.probed} />}
        <div className="row" hidden={step.kind === "import" && !work.isError}>
          <button key={step.kind} type="submit" className="primary" disabled={!hasCredentials}>
            {button}
          </button>
          {(step.kind === "key" || step.kind === "review") && (
            <button type="button" onClick={() => setStep({ kind: "form" })}>
              Back
            </button>
          )}
          {step.kind === "import" && <Link to={url`/devices/${step.name}`}>Open the device</Link>}
        </div>
      </fieldset>
      {work.isPending && (
        <p className="row" role="status">
          <progress aria-label={title} /> {progress}
        </p>
      )}
    </form>
  );
}
