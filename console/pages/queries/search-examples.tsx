import type { ReactNode } from "react";
import { Link } from "react-router";
import { Card } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Code, Path } from "../../components/text.tsx";
import { queryString } from "../../components/url-state.ts";

interface Example {
  readonly question: string;
  readonly query: Readonly<Partial<Record<"kind" | "path" | "where" | "groupBy", string>>>;
}

const EXAMPLES: readonly Example[] = [
  { question: "Which devices have VLAN 20?", query: { kind: "VLAN", where: "value.id == 20" } },
  { question: "Which NTP settings are in use?", query: { kind: "NTP", groupBy: "value" } },
  {
    question: "Which BGP peers lack an import or export policy?",
    query: { kind: "BGPPeer", where: "size(value.withoutPolicy) > 0" },
  },
  {
    question: "Which OpenConfig interfaces are disabled?",
    query: { path: "/interfaces/interface/config/enabled", where: "!value" },
  },
  { question: "Which MTUs are in use?", query: { path: "/interfaces/interface/mtu", groupBy: "value" } },
];

export function SearchExamples(): ReactNode {
  return (
    <Card title="Examples">
      <p className="padded muted">
        A resource kind, such as VLAN, works across vendors. A path follows the YANG model of a device, and a list
        without keys means all its entries.
      </p>
      <Table
        rows={EXAMPLES}
        columns={{
          Question: ({ question, query }) => <Link to={queryString(query)}>{question}</Link>,
          "Look for": ({ query: { kind, path } }) => (path === undefined ? kind : <Path>{path}</Path>),
          Where: ({ query: { where } }) => where !== undefined && <Code>{where}</Code>,
        }}
      />
    </Card>
  );
}
