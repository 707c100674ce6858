import type { UseQueryResult } from "@tanstack/react-query";
import { Fragment, type ReactNode } from "react";
import { Link } from "react-router";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import type { DevicesNotInGit } from "../../../contract/api/system/origins.ts";
import { useRoute } from "../../api/queries.ts";
import { Badge, Loaded } from "../../components/feedback.tsx";
import { Sentence, Time } from "../../components/text.tsx";

export const NOT_IN_GIT = "not-in-git";

/** Not polled faster, because the server compares every origin for it. */
export function useNotInGit(): UseQueryResult<DevicesNotInGit> {
  return useRoute("GET /v1/not-in-git", {}, { refetchInterval: 10_000 });
}

/** Above the list of those devices, which is empty also while they are not known. */
export function GitNotice({ git }: { readonly git: UseQueryResult<DevicesNotInGit> }): ReactNode {
  return (
    <Loaded query={git}>
      {({ isComplete }) => (
        <p className="notice busy">
          The files in Git lack changes that were made to these devices. {!isComplete && "The list may be incomplete. "}
          The <Link to="/">overview</Link> has the details of each directory.
        </p>
      )}
    </Loaded>
  );
}

export function deviceStates(device: DeviceView): readonly string[] {
  const { sync, state, attention = [] } = device;
  const failure = failureState(device);
  return [
    ...(attention.includes("Quarantined") ? ["quarantined"] : []),
    ...(failure === undefined ? [] : [failure]),
    ...(failure !== undefined && sync.kind === "unchecked" ? [] : [sync.kind]),
    ...(attention.includes("NotSaved") ? ["not-saved"] : []),
    ...(state === "managed" ? [] : [state]),
  ];
}

function failureState({ isUnreachable, readError }: DeviceView): string | undefined {
  if (isUnreachable === true) return "unreachable";
  return readError === undefined ? undefined : "read-failed";
}

export function DeviceStatus({ device }: { readonly device: DeviceView }): ReactNode {
  return deviceStates(device).map((state) => (
    <Fragment key={state}>
      <Badge state={state} />{" "}
    </Fragment>
  ));
}

/** The last read that succeeded, and why a later one failed. */
export function LastContact({ device: { lastContact, readError } }: { readonly device: DeviceView }): ReactNode {
  return (
    <>
      {lastContact === undefined ? <span className="muted">unknown</span> : <Time at={lastContact} />}
      {readError !== undefined && (
        <div className="hint clamped">
          <Sentence>{readError}</Sentence>
        </div>
      )}
    </>
  );
}

export function labelsText({ labels }: DeviceView): string {
  return Object.entries(labels ?? {})
    .map((label) => label.join("="))
    .join(", ");
}

/** A revision that has the device's present desired configuration. */
export function desiredRevision({ sync }: DeviceView): number | undefined {
  if (sync.kind === "not-imported") return undefined;
  return sync.kind === "unchecked" ? sync.desired : sync.revision;
}
