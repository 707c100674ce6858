import type { ReactNode } from "react";
import { matchRemark, searchSummary } from "../../../plan/text/search-text.ts";
import type { SearchResult } from "../../../contract/api/queries/views.ts";
import { useRoute } from "../../api/queries.ts";
import { faultyField } from "../../components/faulty-field.ts";
import { Loaded } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { Links, NodeLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Code, Text } from "../../components/text.tsx";
import { orUndefined, useUrlForm } from "../../components/url-state.ts";
import { DeviceNotes } from "./search-results.tsx";

const LIMIT = 500;

export function TextSearch(): ReactNode {
  const { values, bind, submit } = useUrlForm(["text", "devices"]);
  const enabled = values.text !== "";
  const query = useRoute(
    "GET /v1/search",
    { query: { text: values.text, devices: orUndefined(values.devices), limit: LIMIT } },
    { enabled, refetchOnWindowFocus: false, refetchOnReconnect: false },
  );
  const find = (): void => {
    if (!submit() && enabled) void query.refetch();
  };
  return (
    <>
      <FilterForm label="Find anywhere" action="Find" onSubmit={find}>
        <FilterField
          label="Word, address or prefix"
          placeholder="e.g. 192.0.2.1"
          wide
          required
          {...bind("text", query.error)}
        />
        <FilterField label="Only on" placeholder="e.g. site=ams" {...bind("devices", query.error)} />
      </FilterForm>
      {enabled && faultyField(query.error, values) === undefined && (
        <Loaded query={query}>{(result) => <Matches result={result} />}</Loaded>
      )}
    </>
  );
}

function Matches({ result }: { readonly result: SearchResult }): ReactNode {
  const { rows, total, parameters, totalParameters, notes } = result;
  return (
    <>
      <p role="status">
        {searchSummary(result)}. {Math.max(total, totalParameters) > LIMIT && `The closest ${LIMIT} are shown. `}
        <span className="muted">Secrets are never searched.</span>
      </p>
      <DeviceNotes notes={notes} />
      {total > 0 && (
        <Card title="In configuration">
          <Table
            rows={rows}
            columns={{
              Device: ({ device }) => <Links to="devices" names={[device]} />,
              Node: ({ device, path }) => <NodeLink device={device} path={path} />,
              Value: matchedValue,
              Owners: ({ owners }) => <Links to="services" names={owners} most={2} />,
            }}
          />
        </Card>
      )}
      {totalParameters > 0 && (
        <Card title="In service parameters">
          <Table
            rows={parameters}
            columns={{
              Service: ({ service }) => <Links to="services" names={[service]} />,
              Parameter: ({ parameter }) => <Text>{parameter}</Text>,
              Value: matchedValue,
            }}
          />
        </Card>
      )}
    </>
  );
}

function matchedValue({ text, match }: SearchResult["rows" | "parameters"][number]): ReactNode {
  return (
    <>
      <Code>{text}</Code>
      <span className="muted">{matchRemark(match)}</span>
    </>
  );
}
