/** The tabs of a device's page. Only a command on the last one contacts the device. */
import { type ReactNode, Suspense, lazy, useEffect, useRef } from "react";
import { Link, useSearchParams } from "react-router";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { useRoute } from "../../api/queries.ts";
import { Loading } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { useFilter } from "../../components/url-state.ts";
import { Comparison } from "../running/comparison.tsx";
import { NeverRead, recordedOf } from "../running/recorded.tsx";
import { RunningConfiguration } from "../running/running-configuration.tsx";
import { Versions } from "../running/versions.tsx";
import { ConfigurationTree } from "./configuration-tree.tsx";
import { DesiredConfiguration } from "./desired-configuration.tsx";
import { DeviceCommands } from "./device-commands.tsx";
import { DeviceLinks } from "./device-links.tsx";
import { DeviceServices } from "./device-services.tsx";

const VIEWS = [
  "running",
  "ports",
  "links",
  "services",
  "desired",
  "versions",
  "compare",
  "owners",
  "commands",
] as const;
type View = (typeof VIEWS)[number];

const LABELS = {
  running: "Running",
  ports: "Ports",
  links: "Links",
  services: "Services",
  desired: "Desired",
  versions: "Versions",
  compare: "Compare",
  owners: "Owners",
  commands: "Commands",
};
const HISTORY_VIEWS = { running: RunningConfiguration, versions: Versions, compare: Comparison };

const loadPorts = () => import("../ports/ports-tab.tsx");
const PortsTab = lazy(async () => ({ default: (await loadPorts()).PortsTab }));

/** Asks for the tab's code and its ports together with the device, and not one after the other. */
export function usePortsAhead(device: string): void {
  const enabled = useView() === "ports";
  useRoute("GET /v1/devices/:device/ports", { params: { device } }, { enabled, notifyOnChangeProps: [] });
  useEffect(() => void (enabled && loadPorts()), [enabled]);
}

/** A link to a node has only its `path`. */
export function useView(): View {
  const [search] = useSearchParams();
  return VIEWS.find((view) => view === search.get("view")) ?? (search.has("path") ? "owners" : "running");
}

export function ViewTabs({ device, view }: { readonly device: DeviceDetail; readonly view: View }): ReactNode {
  const tab = useRef<HTMLAnchorElement>(null);
  const previous = useRef(view);
  // A link from one view to another disappears with the first. The keyboard continues at the new view's tab.
  useEffect(() => {
    if (previous.current !== view) tab.current?.focus();
    previous.current = view;
  }, [view]);
  return (
    <nav className="tabs" aria-label="Configuration">
      {VIEWS.filter((each) => each !== "commands" || device.provider === "cli").map((each) => (
        <Link key={each} to={`?view=${each}`} {...(each === view && { ref: tab, "aria-current": "page" })}>
          {LABELS[each]}
        </Link>
      ))}
    </nav>
  );
}

export function ViewContent({ device, view }: { readonly device: DeviceDetail; readonly view: View }): ReactNode {
  if (view === "owners") return <Owners device={device.name} />;
  if (view === "ports")
    return (
      <Suspense fallback={<Loading />}>
        <PortsTab device={device} />
      </Suspense>
    );
  if (view === "commands") return <DeviceCommands device={device} />;
  if (view === "links") return <DeviceLinks device={device.name} />;
  if (view === "services") return <DeviceServices device={device} />;
  if (view === "desired") return <DesiredConfiguration device={device} />;
  const recorded = recordedOf(device);
  const HistoryView = HISTORY_VIEWS[view];
  return recorded === undefined ? <NeverRead device={device} /> : <HistoryView recorded={recorded} />;
}

function Owners({ device }: { readonly device: string }): ReactNode {
  const [selected, select] = useFilter("path");
  return (
    <Card title="Desired configuration">
      <ConfigurationTree device={device} selected={selected} onSelect={select} />
    </Card>
  );
}
