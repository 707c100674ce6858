import type { ReactNode } from "react";
import { useParams, useSearchParams } from "react-router";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Conditions, Facts } from "../../components/facts.tsx";
import { Loaded, Notice } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { ConfigurationTree } from "./configuration-tree.tsx";
import { DeviceStatus, labelsText } from "./device-status.tsx";
import { Differences } from "./differences.tsx";
import { CheckButton, CheckFailures, DriftPlanButtons, useDriftCheck } from "./drift.tsx";
import { NodeHistory } from "./node-history.tsx";

export function DevicePage(): ReactNode {
  const { name = "" } = useParams();
  const query = useRoute("GET /v1/devices/:device", { params: { device: name } }, POLL);
  return <Loaded query={query}>{(device) => <Device key={device.id} device={device} />}</Loaded>;
}

function Device({ device }: { readonly device: DeviceDetail }): ReactNode {
  const { name, sync } = device;
  const [search, setSearch] = useSearchParams();
  const selected = search.get("path") ?? undefined;
  const check = useDriftCheck();
  const checked = check.data?.outcomes[0];
  return (
    <>
      <PageHeader title={name} status={<DeviceStatus device={device} />}>
        <DriftPlanButtons device={device} />
        <CheckButton check={check} devices={[device]} />
      </PageHeader>
      <CheckFailures check={check} />
      {sync.kind === "drift" && checked?.kind !== "drift" && (
        <Notice tone="warn" title="Drift" lines={[sync.message, "Check for drift to list the differences."]} />
      )}
      <Notice tone="warn" title="Warnings for every change" lines={device.warnings ?? []} />
      <div className="columns">
        <div className="stack">
          {sync.kind === "drift" && checked?.kind === "drift" && (
            <Differences device={device} section={checked.section} />
          )}
          <Card title="Desired configuration">
            <ConfigurationTree
              device={name}
              selected={selected}
              onSelect={(path) => setSearch({ path }, { replace: true })}
            />
          </Card>
          <Conditions conditions={device.conditions} />
        </div>
        <div className="stack sticky">
          <NodeHistory device={name} path={selected} />
          <Card title="Details">
            <Facts
              facts={{
                Address: device.address,
                Protocol: device.provider,
                Profile: device.profile.name,
                "Commit class": device.commitClass,
                Labels: labelsText(device) || undefined,
                Services: <Links to="services" names={device.services} />,
                "Open plans": <Links to="plans" names={device.openPlans} />,
              }}
            />
          </Card>
        </div>
      </div>
    </>
  );
}
