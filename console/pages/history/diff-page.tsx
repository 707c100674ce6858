import type { ReactNode } from "react";
import { useSearchParams } from "react-router";
import { reviewRows } from "../../../plan/review/review-rows.ts";
import { useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { PagedDiff } from "../../components/diff.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { revisionBlocks } from "../../../contract/api/history/revision-blocks.ts";

export function RevisionDiffPage(): ReactNode {
  const [search, setSearch] = useSearchParams();
  const [from, to] = [Number(search.get("from")), Number(search.get("to"))];
  const compare = (form: FormData): void =>
    setSearch(url`from=${Number(form.get("from"))}&to=${Number(form.get("to"))}`);
  return (
    <>
      <PageHeader title={`Revision ${from} to ${to}`} about="Differences in desired state.">
        <form className="row" action={compare} key={search.toString()}>
          <label className="row">
            From <input name="from" type="number" min={0} required defaultValue={from} />
          </label>
          <label className="row">
            To <input name="to" type="number" min={0} required defaultValue={to} />
          </label>
          <button type="submit">Compare</button>
        </form>
      </PageHeader>
      <Card title="Changes">
        <Loaded query={useRoute("GET /v1/diff", { query: { from, to } }, { staleTime: "static" })}>
          {(diff) => <PagedDiff rows={reviewRows(revisionBlocks(diff))} />}
        </Loaded>
      </Card>
    </>
  );
}
