import { type ReactNode, useEffect, useState } from "react";
import { Link } from "react-router";
import type { RunningText } from "../../../contract/api/running/views.ts";
import { ageText, counted } from "../../../plan/text/value-text.ts";
import { useRoute } from "../../api/queries.ts";
import { ConfigurationText, useFormat } from "../../components/configuration-text.tsx";
import { Lines, Loaded } from "../../components/feedback.tsx";
import { Choice } from "../../components/filter-form.tsx";
import { Card } from "../../components/page-header.tsx";
import { Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { type Recorded, useVersionOptions } from "./recorded.tsx";

const TICK_MS = 10_000;

export function RunningConfiguration({ recorded }: { readonly recorded: Recorded }): ReactNode {
  const { device, latest } = recorded;
  const [wanted, setVersion] = useFilter("version");
  const version = wanted === "" ? latest.version : Number(wanted);
  const [as, formatChoice] = useFormat(device);
  const query = useRoute(
    "GET /v1/devices/:device/running/config",
    { params: { device: device.id }, query: { version, as } },
    { refetchOnWindowFocus: false },
  );
  const tools = (
    <>
      <Choice label="Version" options={useVersionOptions(recorded)} value={String(version)} onChange={setVersion} />
      {formatChoice}
    </>
  );
  return (
    <Card title="Running configuration" tools={tools}>
      <Loaded query={query}>
        {(shown) => (
          <>
            <About shown={shown} recorded={recorded} />
            <ConfigurationText text={shown.text} format={as} name={`${device.name}-running-${version}`} />
          </>
        )}
      </Loaded>
    </Card>
  );
}

function About({ shown, recorded }: { readonly shown: RunningText; readonly recorded: Recorded }): ReactNode {
  const isLatest = shown.version.version === recorded.latest.version;
  // The page polls the device's details, but not the text.
  const readAt = isLatest ? recorded.readAt : shown.readAt;
  return (
    <div className="about">
      <p>
        Last read <Age at={readAt} />, <Time at={readAt} />.{" "}
        {!isLatest && (
          <>
            <strong>The device has changed since.</strong> <Link to="?view=running">Show the latest version</Link>
          </>
        )}
      </p>
      {shown.omitted.length > 0 && (
        <details>
          <summary>{counted(shown.omitted.length, "part")} of the configuration not shown</summary>
          <Lines lines={shown.omitted} />
        </details>
      )}
    </div>
  );
}

function Age({ at }: { readonly at: string }): ReactNode {
  const [, setTicks] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return `${ageText(Date.now() - Date.parse(at))} ago`;
}
