/** A device's drift, as its latest version shows it. It needs no connection to the device. */
import type { ReactNode } from "react";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { Loaded, Notice } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { useRoleOn } from "../identity/session.ts";
import { Patch, useDiff } from "./comparison.tsx";
import { type Recorded, recordedOf } from "./recorded.tsx";

/** Short, because the configuration follows below. */
const PAGE = 20;

export function RecordedDrift(props: { readonly device: DeviceDetail; readonly message: string }): ReactNode {
  const recorded = recordedOf(props.device);
  const advice = (
    <Notice tone="warn" title="Drift" lines={[props.message, "Check for drift to list the differences."]} />
  );
  return recorded === undefined ? advice : <DriftCard recorded={recorded} fallback={advice} />;
}

function DriftCard(props: { readonly recorded: Recorded; readonly fallback: ReactNode }): ReactNode {
  const { device, latest } = props.recorded;
  const query = useDiff(device, "desired", latest.version);
  const isOperator = useRoleOn("operator")(device);
  // The read that found the drift was not recorded, or the text does not show what differs.
  if (query.data?.patch === "") return props.fallback;
  const hint = isOperator && <span className="hint">To revert or accept single differences, check for drift.</span>;
  return (
    <Card title="Drift" tools={hint}>
      <Loaded query={query}>{(diff) => <Patch diff={diff} size={PAGE} />}</Loaded>
    </Card>
  );
}
