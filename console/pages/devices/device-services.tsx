import type { ReactNode } from "react";
import { Link } from "react-router";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Search, matches } from "../../components/search.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useMayChange } from "../propose/propose-link.tsx";
import { ServiceTable } from "../services/services-page.tsx";

export function DeviceServices({ device }: { readonly device: DeviceDetail }): ReactNode {
  const [search, setSearch] = useFilter("q");
  const mayChange = useMayChange()(device);
  const tools = (
    <>
      <Search label="Filter services" value={search} onChange={setSearch} />
      {mayChange && (
        <Link className="button" to={url`/services/new?devices=${device.name}`}>
          New service
        </Link>
      )}
    </>
  );
  return (
    <Card title="Services" tools={tools}>
      <Loaded query={useRoute("GET /v1/services", {}, POLL)}>
        {(all) => (
          <ServiceTable
            key={search}
            services={all.filter(
              ({ name, definition, targets }) =>
                targets.includes(device.name) && matches(search, [name, definition.name]),
            )}
            empty={search === "" ? "No service configures this device." : "No service matches the filter."}
          />
        )}
      </Loaded>
    </Card>
  );
}
