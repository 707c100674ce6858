import type { ReactNode } from "react";
import type { DeviceNote, QueryPage, QueryRow } from "../../../contract/api/queries/views.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { CursorPager } from "../../components/cursor-pager.tsx";
import { Badge } from "../../components/feedback.tsx";
import { Links, NodeLink, RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { shownOf } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Code, Sentence, Text } from "../../components/text.tsx";
import { People } from "../../components/people.tsx";

export function SearchResults({ page }: { readonly page: QueryPage }): ReactNode {
  const { revision, devices, answered, total, rows, groups, notes, next } = page;
  const empty = notes.some(({ reason }) => reason !== "drifted")
    ? "No matches among the devices that could answer."
    : "No matches.";
  const found =
    groups === undefined ? `${total.toLocaleString("en")} match${total === 1 ? "" : "es"}` : counted(total, "value");
  const scope = `${found}; ${shownOf(answered, devices, "device")} searched at revision ${revision}`;
  return (
    <>
      {page.timeDoubt !== undefined && <div className="notice warn">{page.timeDoubt}</div>}
      <DeviceNotes notes={notes} />
      <Card
        title="Results"
        tools={
          <span className="muted" role="status">
            {scope}
          </span>
        }
      >
        {groups === undefined ? (
          <Rows rows={rows} empty={empty} />
        ) : (
          <Table
            rows={groups}
            empty={empty}
            columns={{
              Value: ({ text }) => <Code>{text}</Code>,
              Matches: ({ count, defaults }) => (
                <>
                  {count.toLocaleString("en")}{" "}
                  {defaults > 0 && <span className="muted">({defaults.toLocaleString("en")} by default)</span>}
                </>
              ),
              Devices: (group) => <GroupDevices names={group.devices} />,
            }}
          />
        )}
        <CursorPager name="cursor" next={next} />
      </Card>
    </>
  );
}

function Rows({ rows, empty }: { readonly rows: readonly QueryRow[]; readonly empty: string }): ReactNode {
  return (
    <Table
      rows={rows}
      empty={empty}
      columns={{
        Device: ({ device }) => <Links to="devices" names={[device]} />,
        Node: ({ device, path }) => <NodeLink device={device} path={path} />,
        Value: (row) => (
          <>
            <Code>{row.text}</Code> {row.default && <Badge state="default" />}
            {row.defaults?.[0] !== undefined && (
              <p className="muted">
                <Sentence>{`Defaults: ${row.defaults.join(", ")}`}</Sentence>
              </p>
            )}
          </>
        ),
        Owners: ({ owners }) => <Links to="services" names={owners} most={2} />,
        Changed: ({ changed }) => changed && <Changed changed={changed} />,
      }}
    />
  );
}

function Changed({ changed }: { readonly changed: NonNullable<QueryRow["changed"]> }): ReactNode {
  if (changed.time === undefined) return <span className="muted">revision {changed.revision} or earlier</span>;
  return (
    <>
      <RevisionLink revision={changed.revision} /> by <People actor={changed.actor} of={changed} />
      {changed.commit?.pullRequest?.title !== undefined && (
        <p>
          <Text>{changed.commit.pullRequest.title}</Text>
        </p>
      )}
    </>
  );
}

function GroupDevices({ names }: { readonly names: readonly string[] }): ReactNode {
  if (names.length <= 3) return <Links to="devices" names={names} />;
  return (
    <details>
      <summary>{counted(names.length, "device")}</summary>
      <Links to="devices" names={names} most={names.length} />
    </details>
  );
}

export function DeviceNotes({ notes }: { readonly notes: readonly DeviceNote[] }): ReactNode {
  const unanswered = notes.filter(({ reason }) => reason !== "drifted");
  const drifted = notes.filter(({ reason }) => reason === "drifted");
  return (
    <>
      <Notes notes={unanswered} about="could not answer in full, so matches may be missing" />
      <Notes notes={drifted} about="with drift: the running configuration may differ" />
    </>
  );
}

function Notes({ notes, about }: { readonly notes: readonly DeviceNote[]; readonly about: string }): ReactNode {
  if (notes.length === 0) return null;
  return (
    <details className="card notes">
      <summary className="warn">
        {counted(new Set(notes.map(({ device }) => device)).size, "device")} {about}
      </summary>
      <Table
        rows={notes}
        size={10}
        columns={{
          Device: ({ device }) => <Links to="devices" names={[device]} />,
          Reason: ({ message }) => <Sentence>{message}</Sentence>,
        }}
      />
    </details>
  );
}
