import { type ReactNode, useState } from "react";
import type { ServiceView } from "../../../contract/api/services/views.ts";
import { serviceStates } from "../../../services/service-states.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Lines, Loaded } from "../../components/feedback.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Text } from "../../components/text.tsx";
import { ServiceStatus } from "./service-page.tsx";

export function ServicesPage(): ReactNode {
  const [search, setSearch] = useState("");
  const isShown = (service: ServiceView): boolean =>
    matches(search, [service.name, service.definition.name, ...serviceStates(service), ...service.targets]);
  return (
    <>
      <PageHeader title="Services" about="Each service owns or depends on parts of the configuration.">
        <Search label="Filter by name or device" onChange={setSearch} />
      </PageHeader>
      <Loaded query={useRoute("GET /v1/services", {}, POLL)}>
        {(services) => (
          <Table
            rows={services.filter(isShown)}
            keyOf={({ name }) => name}
            empty="No services found. Create one with tenure service put."
            columns={{
              Service: ({ name }) => <Links to="services" names={[name]} />,
              State: (service) => (
                <>
                  <ServiceStatus service={service} />
                  {service.outdated && <Lines lines={service.outdated.map(({ message }) => message)} />}
                </>
              ),
              Definition: ({ definition }) => <Text>{`${definition.name} ${definition.version}`}</Text>,
              Devices: ({ targets }) => <Links to="devices" names={targets} />,
              Changed: ({ revision }) => <RevisionLink revision={revision} />,
            }}
          />
        )}
      </Loaded>
    </>
  );
}
