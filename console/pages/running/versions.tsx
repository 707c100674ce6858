import type { ReactNode } from "react";
import { Link } from "react-router";
import type { RunningVersion, VersionAuthor } from "../../../contract/api/running/views.ts";
import { authorText, changeText } from "../../../contract/version-labels.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { CursorPager } from "../../components/cursor-pager.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Sentence, Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useMayChange } from "../propose/propose-link.tsx";
import type { Recorded } from "./recorded.tsx";

const PAGE = 50;

export function Versions({ recorded: { device, latest } }: { readonly recorded: Recorded }): ReactNode {
  const [cursor] = useFilter("to");
  const to = cursor === "" ? latest.version : Number(cursor);
  const query = useRoute("GET /v1/devices/:device/running/versions", {
    params: { device: device.id },
    query: { to, limit: PAGE + 1 },
  });
  const count = query.data && <span className="muted">{counted(query.data.total, "version")}</span>;
  const mayRestore = useMayChange()(device);
  const restore = ({ version }: RunningVersion): ReactNode => (
    <Link
      className="button"
      to={url`/devices/${device.name}/restore/${version}`}
      aria-label={`Restore version ${version}`}
    >
      Restore
    </Link>
  );
  return (
    <Card title="Versions" tools={count}>
      <Loaded query={query}>
        {({ rows }) => (
          <>
            <Table
              rows={rows.slice(0, PAGE)}
              size={PAGE}
              keyOf={({ cursor: key }) => key}
              columns={{
                Version: ({ version }) => (
                  <Link className="ident" to={`?view=running&version=${version}`}>
                    version {version}
                  </Link>
                ),
                Read: (row) => <Read version={row} />,
                Author: ({ author }) => <Author author={author} />,
                Lines: (row) => <Change version={row} hasPrevious={row !== rows.at(-1)} />,
                ...(mayRestore && { Actions: restore }),
              }}
            />
            <CursorPager name="to" next={rows[PAGE]?.version} />
          </>
        )}
      </Loaded>
    </Card>
  );
}

function Read({ version: { time, since, missed } }: { readonly version: RunningVersion }): ReactNode {
  return (
    <>
      <Time at={time} />
      {since !== undefined && (
        <p className="hint">
          changed after <Time at={since} />
        </p>
      )}
      {missed !== undefined && <p className="hint">{counted(missed, "read")} in between went unrecorded</p>}
    </>
  );
}

function Author({ author }: { readonly author: VersionAuthor }): ReactNode {
  const text = <Sentence>{authorText(author)}</Sentence>;
  return author.kind === "plan" ? <Link to={url`/plans/${author.plan}`}>{text}</Link> : text;
}

function Change(props: { readonly version: RunningVersion; readonly hasPrevious: boolean }): ReactNode {
  const { version } = props.version;
  const text = changeText(props.version);
  if (!props.hasPrevious) return text;
  return (
    <Link
      className="ident"
      to={`?view=compare&from=${version - 1}&to=${version}`}
      aria-label={`${text}: changes of version ${version}`}
    >
      {text}
    </Link>
  );
}
