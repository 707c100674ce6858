import { type ReactNode, useState } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Text, Time } from "../../components/text.tsx";
import { DeviceStatus, labelsText } from "./device-status.tsx";
import { CheckButton, CheckFailures, DriftPlanButtons, useDriftCheck } from "./drift.tsx";

const hasDrift = ({ sync }: DeviceView): boolean => sync.kind === "drift";

export function DevicesPage(): ReactNode {
  const [search, setSearch] = useState("");
  const query = useRoute("GET /v1/devices", {}, POLL);
  const check = useDriftCheck();
  const devices = (query.data ?? [])
    .filter((each) => matches(search, [each.name, each.address, each.provider, each.sync.kind, labelsText(each)]))
    .sort((a, b) => Number(hasDrift(b)) - Number(hasDrift(a)) || compareNames(a.name, b.name));
  const about = `${counted(devices.length, "device")}, ${devices.filter(hasDrift).length} with drift.`;
  return (
    <>
      <PageHeader title="Devices" about={query.isSuccess && about}>
        <Search label="Filter by name, label or state" onChange={setSearch} />
        <CheckButton check={check} devices={devices} />
      </PageHeader>
      <CheckFailures check={check} />
      <Loaded query={query}>
        {() => (
          <Table
            rows={devices}
            keyOf={({ id }) => id}
            empty="No devices found. Add one with tenure device add."
            columns={{
              Device: ({ name }) => <Links to="devices" names={[name]} />,
              State: (device) => <DeviceStatus device={device} />,
              Since: ({ sync }) => "since" in sync && <Time at={sync.since} />,
              Protocol: ({ provider }) => provider,
              Address: ({ address }) => <Text>{address}</Text>,
              Labels: (device) => <Text>{labelsText(device)}</Text>,
              Actions: (device) => <DriftPlanButtons device={device} />,
            }}
          />
        )}
      </Loaded>
    </>
  );
}
