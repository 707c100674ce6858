import type { ReactNode } from "react";
import { useSearchParams } from "react-router";
import type { CORE_KINDS } from "../../../resources/kinds.ts";
import { useRoute } from "../../api/queries.ts";
import { faultyField } from "../../components/faulty-field.ts";
import { Loaded } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { orUndefined, revisionQuery, useUrlForm } from "../../components/url-state.ts";
import { SearchExamples } from "./search-examples.tsx";
import { SearchResults } from "./search-results.tsx";
import { TextSearch } from "./text-search.tsx";

const PAGE = 50;

/** The type keeps this complete. The kinds themselves would bring their schemas into the bundle. */
const KINDS: Readonly<Record<keyof typeof CORE_KINDS, string>> = {
  ACL: "ACL",
  ASPathList: "ASPathList",
  Banner: "Banner",
  BGP: "BGP",
  BGPDynamicPeer: "BGPDynamicPeer",
  BGPGroup: "BGPGroup",
  BGPPeer: "BGPPeer",
  CommunityList: "CommunityList",
  DNS: "DNS",
  EVPNInstance: "EVPNInstance",
  Interface: "Interface",
  ISIS: "ISIS",
  LAG: "LAG",
  LLDP: "LLDP",
  NTP: "NTP",
  OSPF: "OSPF",
  PrefixList: "PrefixList",
  RoutingPolicy: "RoutingPolicy",
  SNMP: "SNMP",
  StaticRoute: "StaticRoute",
  Syslog: "Syslog",
  User: "User",
  VLAN: "VLAN",
  VRF: "VRF",
  VTEP: "VTEP",
};

export function SearchPage(): ReactNode {
  return (
    <>
      <PageHeader title="Search" about="Find values in the desired configuration of all devices." />
      <TextSearch />
      <Query />
    </>
  );
}

function Query(): ReactNode {
  const { values, draft, bind, submit } = useUrlForm(["selector", "kind", "path", "where", "at", "groupBy"]);
  const cursor = useSearchParams()[0].get("cursor") ?? undefined;
  const enabled = values.kind + values.path !== "";
  const query = useRoute(
    "GET /v1/query",
    {
      query: {
        selector: orUndefined(values.selector) ?? "*",
        ...(values.kind === "" ? { path: values.path } : { kind: values.kind }),
        where: orUndefined(values.where),
        groupBy: values.groupBy === "value" ? "value" : undefined,
        ...revisionQuery(values.at),
        limit: PAGE,
        cursor,
      },
    },
    // A scan of the fleet runs only when the user asks for it.
    { enabled, refetchOnWindowFocus: false, refetchOnReconnect: false },
  );
  const search = (): void => {
    if (!submit(draft.kind === "" ? draft : { ...draft, path: "" }) && enabled) void query.refetch();
  };
  return (
    <>
      <h2>Query by path or kind</h2>
      <FilterForm label="Query" action="Search" onSubmit={search}>
        <FilterField label="Devices" placeholder="e.g. role=leaf" {...bind("selector", query.error)} />
        <FilterField label="Look for" options={{ "": "A YANG path", ...KINDS }} {...bind("kind", query.error)} />
        <FilterField label="Revision or time" placeholder="Newest" {...bind("at", query.error)} />
        <FilterField label="Group by" options={{ "": "Nothing", value: "Value" }} {...bind("groupBy", query.error)} />
        {draft.kind === "" && (
          <FilterField
            label="Path"
            placeholder="e.g. /interfaces/interface/mtu"
            wide
            required
            {...bind("path", query.error)}
          />
        )}
        <FilterField
          label="Where (CEL, optional)"
          placeholder="e.g. value != 1500"
          wide
          {...bind("where", query.error)}
        />
      </FilterForm>
      {enabled ? (
        faultyField(query.error, values) === undefined && (
          <Loaded query={query}>{(page) => <SearchResults page={page} />}</Loaded>
        )
      ) : (
        <SearchExamples />
      )}
    </>
  );
}
