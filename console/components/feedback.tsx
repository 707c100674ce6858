/** States, errors and loading. Colour is never the only signal. */
import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { ApiError } from "../api/request.ts";
import { Sentence } from "./text.tsx";

const TONES = {
  good: ["applied", "in-sync", "consistent", "up-to-date", "done"],
  busy: ["needs-approval", "scheduled", "waiting", "held", "planning", "applying", "not-merged", "running"],
  warn: [
    "pending",
    "drift",
    "stale",
    "partial",
    "paused",
    "rolled-back",
    "reverted",
    "compensated",
    "inconsistent",
    "outdated",
    "empty",
    "not-saved",
    "refused",
    "waived",
    "exhausted",
    "behind",
    "changed",
    "not-pulled",
    "no-job",
    "out-of-date",
    "partly-applied",
    "not-in-git",
  ],
  bad: [
    "needs-attention",
    "aborted",
    "failed",
    "rejected",
    "unknown",
    "not-applied",
    "compensation-refused",
    "quarantined",
    "unreachable",
    "read-failed",
  ],
};

export function Badge({ state }: { readonly state: string }): ReactNode {
  const [tone = ""] = Object.entries(TONES).find(([, states]) => states.includes(state)) ?? [];
  return <span className={`badge ${tone}`}>{stateWords(state)}</span>;
}

export function stateWords(state: string): string {
  return state.replaceAll("-", " ").replace(/\bgit\b/u, "Git");
}

interface NoticeProps {
  readonly tone: keyof typeof TONES;
  readonly title: string;
  readonly lines: readonly string[];
}

/** Nothing without lines. */
export function Notice({ tone, title, lines }: NoticeProps): ReactNode {
  if (lines.length === 0) return null;
  return (
    <div className={`notice ${tone}`} role={tone === "bad" ? "alert" : undefined}>
      <strong>{title}</strong>
      <Lines lines={lines} />
    </div>
  );
}

export function Lines({ lines }: { readonly lines: readonly string[] }): ReactNode {
  return (
    <ul className="lines">
      {lines.map((line, index) => (
        <li key={index}>
          <Sentence>{line}</Sentence>
        </li>
      ))}
    </ul>
  );
}

export function errorLines(error: Error): readonly string[] {
  const { diagnostics = [], remedy = [] } = error instanceof ApiError ? error.body : {};
  const details = [...diagnostics.map(({ message }) => message), remedy].flat();
  return [...new Set([error.message, ...details.filter((text) => !error.message.endsWith(text))])];
}

export function Failure({ error }: { readonly error: Error | null }): ReactNode {
  return error === null ? null : <Notice tone="bad" title="Error" lines={errorLines(error)} />;
}

interface LoadedProps<T> {
  readonly query: UseQueryResult<T>;
  readonly children: (data: T) => ReactNode;
}

/** After a failed refresh, shows the error above the last data. */
export function Loaded<T>({ query, children }: LoadedProps<T>): ReactNode {
  return (
    <>
      <Failure error={query.error} />
      {query.data !== undefined && children(query.data)}
      {query.isPending && <Loading />}
    </>
  );
}

export function Loading(): ReactNode {
  return (
    <p className="empty" role="status">
      Loading…
    </p>
  );
}
