import { type ReactNode, useState } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { DataTable } from "../../components/data-table.tsx";
import { Badge, Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, StateSelect, matches, shownOf } from "../../components/search.tsx";
import { Name, Text } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useRole } from "../identity/session.ts";
import { AddDeviceLink, NoDevices } from "./add/add-link.tsx";
import { ProposeLink, useMayChange } from "../propose/propose-link.tsx";
import {
  DeviceStatus,
  GitNotice,
  LastContact,
  NOT_IN_GIT,
  deviceStates,
  labelsText,
  useNotInGit,
} from "./device-status.tsx";
import { CheckButton, CheckFailures, DriftPlanButtons, useDriftCheck } from "./drift.tsx";

const STATES = [
  "unreachable",
  "drift",
  NOT_IN_GIT,
  "quarantined",
  "read-failed",
  "not-saved",
  "unchecked",
  "not-imported",
  "paused",
  "in-sync",
];

const SORTED_BY = {
  Device: ({ name }: DeviceView): string => name,
  State: (device: DeviceView): string => deviceStates(device).join(),
  "Last contact": ({ lastContact = "" }: DeviceView): string => lastContact,
  Address: ({ address }: DeviceView): string => address,
  Labels: labelsText,
};

const urgency = (device: DeviceView): number =>
  (device.attention ?? device.readError) === undefined ? Number(device.sync.kind === "drift") : 2;

export function DevicesPage(): ReactNode {
  const [search, setSearch] = useFilter("q");
  const [state, setState] = useFilter("state");
  const query = useRoute("GET /v1/devices", {}, POLL);
  const check = useDriftCheck();
  const [keys, onChange] = useState<readonly string[]>([]);
  const actions = <ProposeLink devices={keys.toSorted(compareNames)} isPrimary />;
  const selection = { keys, onChange, canSelect: useMayChange(), actions };
  const all = query.data ?? [];
  const git = useNotInGit();
  const notInGit = new Set(git.data?.devices);
  const devices = all
    .filter(
      (each) => state === "" || (state === NOT_IN_GIT ? notInGit.has(each.name) : deviceStates(each).includes(state)),
    )
    .filter((each) =>
      matches(search, [each.name, each.address, each.provider, ...deviceStates(each), labelsText(each)]),
    )
    .sort((a, b) => urgency(b) - urgency(a) || compareNames(a.name, b.name));
  const drifted = devices.filter(({ sync }) => sync.kind === "drift").length;
  const about = `${shownOf(devices.length, all.length, "device")}${drifted > 0 ? `, ${drifted} with drift` : ""}.`;
  const hasActions = useRole("operator") && drifted > 0;
  return (
    <>
      <PageHeader title="Devices" about={query.isSuccess && about}>
        <Search label="Filter by name, label or address" value={search} onChange={setSearch} />
        <StateSelect states={STATES} value={state} onChange={setState} />
        <CheckButton check={check} devices={devices} />
        {all.length > 0 && <AddDeviceLink />}
      </PageHeader>
      <CheckFailures check={check} />
      {state === NOT_IN_GIT && <GitNotice git={git} />}
      <Loaded query={query}>
        {() => (
          <DataTable
            sortBy={SORTED_BY}
            key={`${state} ${search}`}
            rows={devices}
            selection={all.some(selection.canSelect) ? selection : undefined}
            keyOf={({ name }) => name}
            empty={all.length > 0 ? "No device matches the filters." : <NoDevices />}
            columns={{
              Device: ({ name }) => <Links to="devices" names={[name]} />,
              State: (device) => (
                <>
                  <DeviceStatus device={device} />
                  {notInGit.has(device.name) && <Badge state={NOT_IN_GIT} />}
                </>
              ),
              "Last contact": (device) => <LastContact device={device} />,
              Address: ({ provider, address }) => (
                <>
                  <Name>{address}</Name> <span className="muted">{provider}</span>
                </>
              ),
              Labels: (device) => labelsText(device) !== "" && <Text>{labelsText(device)}</Text>,
              ...(hasActions && { Actions: (device: DeviceView) => <DriftPlanButtons device={device} /> }),
            }}
          />
        )}
      </Loaded>
    </>
  );
}
