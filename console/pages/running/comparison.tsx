/** The difference between two versions, or from desired state to a version. */
import { type UseQueryResult, useQuery } from "@tanstack/react-query";
import { type ReactNode, useMemo, useState } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import type { RunningDiff, RunningVersion } from "../../../contract/api/running/views.ts";
import { matchingRows } from "../../../plan/review/review-rows.ts";
import { patchRows } from "../../../plan/review/text-rows.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { api } from "../../api/request.ts";
import { DIFF_PAGE, PagedDiff } from "../../components/diff.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { Choice } from "../../components/filter-form.tsx";
import { RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Search } from "../../components/search.tsx";
import { Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { desiredRevision } from "../devices/device-status.tsx";
import { type Recorded, useVersionOptions } from "./recorded.tsx";

export function Comparison({ recorded }: { readonly recorded: Recorded }): ReactNode {
  const [wantedFrom, setFrom] = useFilter("from");
  const [wantedTo, setTo] = useFilter("to");
  const from = wantedFrom === "" || wantedFrom === "desired" ? "desired" : Number(wantedFrom);
  const to = wantedTo === "" ? recorded.latest.version : Number(wantedTo);
  const versions = useVersionOptions(recorded);
  const tools = (
    <>
      <Choice label="From" options={{ ...versions, desired: "Desired" }} value={String(from)} onChange={setFrom} />
      <Choice label="To" options={versions} value={String(to)} onChange={setTo} />
    </>
  );
  return (
    <Card title="Comparison" tools={tools}>
      <Loaded query={useDiff(recorded.device, from, to)}>{(diff) => <Patch diff={diff} size={DIFF_PAGE} />}</Loaded>
    </Card>
  );
}

export function useDiff(device: DeviceView, from: number | "desired", to: number): UseQueryResult<RunningDiff> {
  const input = { params: { device: device.id }, query: { from, to } };
  return useQuery({
    // The revision is not in the request, but a new one changes the reply.
    queryKey: ["running diff", input, desiredRevision(device)],
    queryFn: () => api.call("GET /v1/devices/:device/running/diff", input),
    refetchOnWindowFocus: false,
  });
}

export function Patch({ diff, size }: { readonly diff: RunningDiff; readonly size: number }): ReactNode {
  const { from, revision, to, added, removed, patch } = diff;
  const [filter, setFilter] = useState("");
  const rows = useMemo(() => patchRows(patch), [patch]);
  const shown = useMemo(() => matchingRows(rows, filter), [rows, filter]);
  return (
    <>
      <div className="about">
        <p>
          <span className="badge bad">- {counted(removed, "line")}</span> only in {from && <Side version={from} />}
          {revision !== undefined && (
            <>
              desired state, <RevisionLink revision={revision} />
            </>
          )}
        </p>
        <p>
          <span className="badge good">+ {counted(added, "line")}</span> only in <Side version={to} />
        </p>
      </div>
      <div className="toolbar row">
        <Search label="Filter differences" onChange={setFilter} />
      </div>
      {shown.length === 0 && rows.length > 0 ? (
        <p className="empty">No line matches the filter.</p>
      ) : (
        <PagedDiff key={`${from?.version} ${to.version} ${filter}`} rows={shown} size={size} />
      )}
    </>
  );
}

function Side({ version: { version, time } }: { readonly version: RunningVersion }): ReactNode {
  return (
    <>
      version {version}, first read <Time at={time} />
    </>
  );
}
