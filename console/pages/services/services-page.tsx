import type { ReactNode } from "react";
import { Link } from "react-router";
import type { ServiceView } from "../../../contract/api/services/views.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { serviceStates } from "../../../services/service-states.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Lines, Loaded } from "../../components/feedback.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, StateSelect, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Name } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useRole } from "../identity/session.ts";
import { ServiceStatus } from "./service-page.tsx";
import { definitionName } from "../../../plan/review/services/document-label.ts";

const STATES = ["inconsistent", "outdated", "waiting", "paused", "empty", "consistent"];

export function ServicesPage(): ReactNode {
  const [search, setSearch] = useFilter("q");
  const [state, setState] = useFilter("state");
  const isShown = (service: ServiceView): boolean =>
    (state === "" || serviceStates(service).includes(state)) &&
    matches(search, [service.name, service.definition.name, ...serviceStates(service), ...service.targets]);
  return (
    <>
      <PageHeader title="Services" about="Each service owns or depends on parts of the configuration.">
        <Search label="Filter by name or device" value={search} onChange={setSearch} />
        <StateSelect states={STATES} value={state} onChange={setState} />
        {useRole("operator") && (
          <Link className="button primary" to="/services/new">
            New service
          </Link>
        )}
      </PageHeader>
      <Loaded query={useRoute("GET /v1/services", {}, POLL)}>
        {(services) => (
          <ServiceTable
            key={`${state} ${search}`}
            services={services.filter(isShown)}
            empty={services.length > 0 ? "No service matches the filters." : "No services yet."}
          />
        )}
      </Loaded>
    </>
  );
}

interface ServiceTableProps {
  readonly services: readonly ServiceView[];
  readonly empty: string;
  readonly size?: number;
}

export function ServiceTable({ services, ...table }: ServiceTableProps): ReactNode {
  return (
    <Table
      {...table}
      rows={services.toSorted((a, b) => compareNames(a.name, b.name))}
      keyOf={({ name }) => name}
      columns={{
        Service: ({ name }) => <Links to="services" names={[name]} />,
        State: (service) => (
          <>
            <ServiceStatus service={service} />
            {service.outdated && <Lines lines={service.outdated.map(({ message }) => message)} />}
          </>
        ),
        Definition: ({ definition }) => <Name>{definitionName(`${definition.name} ${definition.version}`)}</Name>,
        Devices: ({ targets }) => <Links to="devices" names={targets} most={2} />,
        Changed: ({ revision }) => <RevisionLink revision={revision} />,
      }}
    />
  );
}
