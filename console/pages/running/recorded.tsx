/** What the views of running history share. */
import type { ReactNode } from "react";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import type { MissedReads, RunningVersion } from "../../../contract/api/running/views.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Sentence, Time } from "../../components/text.tsx";

/** A device that has at least one version. */
export interface Recorded {
  readonly device: DeviceDetail;
  readonly latest: RunningVersion;
  readonly readAt: string;
}

export function recordedOf(device: DeviceDetail): Recorded | undefined {
  const { latest, readAt } = device.running ?? {};
  return latest === undefined || readAt === undefined ? undefined : { device, latest, readAt };
}

/** The device's details leave a damaged history out. The list of versions reports it as an error. */
export function NeverRead({ device }: { readonly device: DeviceDetail }): ReactNode {
  const action = device.sync.kind === "not-imported" ? "Import the configuration" : "Check for drift";
  return (
    <Card title="Running configuration">
      <Loaded query={useRoute("GET /v1/devices/:device/running/versions", { params: { device: device.id } })}>
        {() => (
          <p className="empty">
            No read of this device has been recorded, so its running configuration is unknown. An operator can read it
            with “{action}”.
          </p>
        )}
      </Loaded>
    </Card>
  );
}

export function MissedNotice({ missed: { count, time, reason } }: { readonly missed: MissedReads }): ReactNode {
  return (
    <div className="notice warn">
      <strong>The device may have changed since its latest version</strong>
      <p>
        {counted(count, "read")} went unrecorded, the last at <Time at={time} />: <Sentence>{reason}</Sentence>
      </p>
    </div>
  );
}

/** Labels by number, for a select. The kept versions are numbered without gaps. */
export function useVersionOptions({ device, latest }: Recorded): Readonly<Record<string, string>> {
  const input = { params: { device: device.id }, query: { to: latest.version, limit: 1 } };
  const kept = useRoute("GET /v1/devices/:device/running/versions", input).data?.total ?? 1;
  const numbers = Array.from({ length: Math.min(kept, latest.version) }, (_, age) => latest.version - age);
  return Object.fromEntries(numbers.map((each) => [each, each === latest.version ? `${each} (latest)` : `${each}`]));
}
