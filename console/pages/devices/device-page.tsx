import type { ReactNode } from "react";
import { useParams } from "react-router";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { freezeLine } from "../../../plan/text/schedule-text.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Conditions, Facts } from "../../components/facts.tsx";
import { Lines, Loaded, Notice } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { useFilter } from "../../components/url-state.ts";
import { ProposeLink, useMayChange } from "../propose/propose-link.tsx";
import { MissedNotice } from "../running/recorded.tsx";
import { RecordedDrift } from "../running/recorded-drift.tsx";
import { DeviceStatus, LastContact, labelsText } from "./device-status.tsx";
import { ViewContent, ViewTabs, usePortsAhead, useView } from "./device-views.tsx";
import { Differences } from "./differences.tsx";
import { CheckButton, CheckFailures, DriftPlanButtons, useDriftCheck } from "./drift.tsx";
import { ImportButton } from "./first-import.tsx";
import { NodeHistory } from "./node-history.tsx";
import { SaveButton } from "./save-button.tsx";

export function DevicePage(): ReactNode {
  const { name = "" } = useParams();
  const query = useRoute("GET /v1/devices/:device", { params: { device: name } }, POLL);
  usePortsAhead(name);
  return <Loaded query={query}>{(device) => <Device key={device.id} device={device} />}</Loaded>;
}

function Device({ device }: { readonly device: DeviceDetail }): ReactNode {
  const { name, sync, running } = device;
  const view = useView();
  const [selected] = useFilter("path");
  const check = useDriftCheck();
  const mayChange = useMayChange()(device);
  const checked = check.data?.outcomes[0];
  const section = sync.kind === "drift" && checked?.kind === "drift" ? checked.section : undefined;
  return (
    <>
      <PageHeader title={name} status={<DeviceStatus device={device} />}>
        <ImportButton device={device} />
        <DriftPlanButtons device={device} />
        <CheckButton check={check} devices={[device]} />
        {mayChange && <ProposeLink devices={[name]} />}
      </PageHeader>
      <CheckFailures check={check} />
      {running?.missed && <MissedNotice missed={running.missed} />}
      <Notice tone="busy" title="Freezes" lines={device.freezes?.map(freezeLine) ?? []} />
      <div className={view === "ports" || view === "services" ? "stack" : "columns"}>
        <div className="stack">
          {section !== undefined && <Differences device={device} section={section} />}
          <ViewTabs device={device} view={view} />
          {sync.kind === "drift" && section === undefined && view === "running" && (
            <RecordedDrift device={device} message={sync.message} />
          )}
          <ViewContent device={device} view={view} />
          <Conditions conditions={device.conditions} />
        </div>
        <div className="stack sticky">
          {view === "owners" && <NodeHistory device={name} path={selected} />}
          <Card title="Details">
            <Facts
              facts={{
                "Last contact": <LastContact device={device} />,
                "Sync status":
                  sync.kind === "unchecked" && sync.reason !== undefined ? `unknown: ${sync.reason}` : undefined,
                Model: running?.model ?? "unknown",
                "Software release": running?.release ?? "unknown",
                Address: device.address,
                Protocol: device.provider,
                Profile: device.profile.name,
                "Commit class": device.discovery?.isTimerUnknown ? "unknown" : device.commitClass,
                Labels: labelsText(device) || undefined,
                Limits: device.warnings?.length ? <Lines lines={device.warnings} /> : undefined,
                Services: <Links to="services" names={device.services} most={3} />,
                "Open plans": <Links to="plans" names={device.openPlans} />,
              }}
            />
            {mayChange && <SaveButton device={device} />}
          </Card>
        </div>
      </div>
    </>
  );
}
