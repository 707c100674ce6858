/** The table of a device's ports, and the form that takes its place during an edit. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { Link } from "react-router";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import type { DevicePorts, PortSettings, PortView } from "../../../contract/api/ports/routes.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { DataTable } from "../../components/data-table.tsx";
import { Failure, Loaded, Notice } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Search, matches, shownOf } from "../../components/search.tsx";
import type { Columns } from "../../components/table.tsx";
import { Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useRoleOn } from "../identity/session.ts";
import { LinkState, useLinkRead } from "./link-state.tsx";
import { Owners, PortAction, PortName, Setting } from "./port-cells.tsx";
import { PortForm } from "./port-form.tsx";
import { addressText, descriptionText, stateText, vlansText } from "./port-text.ts";

const shown =
  (textOf: (settings: PortSettings) => string) =>
  ({ desired, running }: PortView): string =>
    textOf(desired ?? running ?? { addresses: [] });

const SORTED_BY = {
  Port: ({ name }: PortView): string => name,
  Description: shown(descriptionText),
  VLANs: shown(vlansText),
  Address: shown(addressText),
  State: shown(stateText),
  Owner: ({ owners }: PortView): string => owners.map(({ service }) => service).join(),
};

export function PortsTab({ device }: { readonly device: DeviceDetail }): ReactNode {
  const query = useRoute("GET /v1/devices/:device/ports", { params: { device: device.name } }, POLL);
  const [edited, setEdited] = useState<readonly PortView[]>();
  const canEdit = useRoleOn("operator")(device) && device.isReadOnly !== true;
  const table = useRef<HTMLDivElement>(null);
  const [left, setLeft] = useState<{ readonly port: string | undefined }>();
  // The keyboard continues at the port whose form was closed.
  useEffect(() => {
    if (left?.port !== undefined)
      table.current?.querySelector<HTMLElement>(`[data-port="${CSS.escape(left.port)}"]`)?.focus();
  }, [left]);
  const reload = async (): Promise<void> => {
    const { data } = await query.refetch();
    setEdited(edited?.map((port) => data?.ports.find(({ name }) => name === port.name) ?? port));
  };
  const close = (): void => {
    setLeft({ port: edited?.[0]?.name });
    setEdited(undefined);
  };
  return (
    <Loaded query={query}>
      {(data) => (
        <>
          {edited && (
            <PortForm device={device.name} ports={edited} vlans={data.vlans} onReload={reload} onClose={close} />
          )}
          <div ref={table} hidden={edited !== undefined}>
            {data.unavailable === undefined ? (
              <PortTable {...{ device, data }} onEdit={canEdit ? setEdited : undefined} />
            ) : (
              <NoTable device={device.name} isImported={data.unavailable !== "not-imported"} canEdit={canEdit} />
            )}
          </div>
        </>
      )}
    </Loaded>
  );
}

interface NoTableProps {
  readonly device: string;
  readonly isImported: boolean;
  readonly canEdit: boolean;
}

function NoTable({ device, isImported, canEdit }: NoTableProps): ReactNode {
  return (
    <Card title="Ports">
      <p className="empty">
        {isImported
          ? "Tenure has no table of ports for this platform. They are in the device's configuration."
          : "This device is not imported yet, so its ports are unknown."}{" "}
        {isImported && canEdit && <Link to={url`/propose?devices=${device}`}>Propose a change</Link>}
      </p>
    </Card>
  );
}

interface TableProps {
  readonly device: DeviceDetail;
  readonly data: DevicePorts;
  /** Undefined if the user cannot edit. */
  readonly onEdit: ((ports: readonly PortView[]) => void) | undefined;
}

function PortTable({ device, data, onEdit }: TableProps): ReactNode {
  const [search, setSearch] = useFilter("q");
  const [keys, setKeys] = useState<readonly string[]>([]);
  const canRead = useRoleOn("operator")(device);
  const linkRead = useLinkRead(device.id);
  const links = linkRead.data;
  const vlanNames = useMemo(() => new Map(data.vlans.map(({ id, name }) => [id, name])), [data.vlans]);
  const rows = useMemo(
    () =>
      data.ports.filter((port) => {
        const texts = Object.values(SORTED_BY).map((textOf) => textOf(port));
        return matches(search, [...texts, vlanNames.get(port.desired?.accessVlan ?? 0), port.differs ? "differs" : ""]);
      }),
    [data.ports, vlanNames, search],
  );
  const selected = data.ports.filter(({ name }) => keys.includes(name));
  const columns: Columns<PortView> = {
    Port: (port) => <PortName port={port} />,
    Description: (port) => <Setting port={port} textOf={descriptionText} reason={unreadText(port)} />,
    VLANs: (port) => (
      <Setting
        port={port}
        textOf={vlansText}
        reason={port.desired?.unreadVlans}
        note={vlanNames.get(port.desired?.accessVlan ?? 0)}
      />
    ),
    Address: (port) => <Setting port={port} textOf={addressText} reason={port.desired?.unreadAddresses} />,
    State: (port) => <Setting port={port} textOf={stateText} />,
    ...(links && { Link: ({ name }: PortView) => <LinkState links={links} port={name} /> }),
    Owner: (port) => <Owners port={port} />,
    ...(onEdit && {
      Action: (port: PortView) => <PortAction device={device.name} port={port} onEdit={() => onEdit([port])} />,
    }),
  };
  const actions = (
    <button type="button" className="primary" onClick={() => onEdit?.(selected)}>
      Edit {counted(selected.length, "port")}
    </button>
  );
  const tools = (
    <>
      <Search label="Filter ports" value={search} onChange={setSearch} />
      {canRead && (
        <button type="button" disabled={linkRead.isPending} onClick={() => linkRead.mutate()}>
          {linkRead.isPending ? "Reading…" : "Read link state"}
        </button>
      )}
    </>
  );
  return (
    <div className="stack ports">
      <Failure error={linkRead.error} />
      <Notice tone="warn" title="The device may differ from this table" lines={data.doubts} />
      <Card title="Ports" tools={tools}>
        <p className="padded muted">
          {shownOf(rows.length, data.ports.length, "port")}, with their desired settings.{" "}
          <Comparison data={data} hasDrift={device.sync.kind === "drift"} />
          {links && (
            <>
              {" "}
              Link state was read at <Time at={links.readAt} />.
            </>
          )}
        </p>
        <DataTable
          {...{ rows, columns }}
          key={search}
          sortBy={SORTED_BY}
          keyOf={({ name }) => name}
          selection={
            onEdit && { keys, onChange: setKeys, canSelect: ({ obstacle }) => obstacle === undefined, actions }
          }
          empty={data.ports.length > 0 ? "No port matches the filter." : "The configuration has no port."}
        />
      </Card>
    </div>
  );
}

function unreadText({ desired }: PortView): string | undefined {
  return desired?.unread && `Cannot be read: ${desired.unread}`;
}

function Comparison({ data, hasDrift }: { readonly data: DevicePorts; readonly hasDrift: boolean }): ReactNode {
  const count = data.ports.filter(({ differs }) => differs).length;
  return (
    <>
      {count > 0 && (
        <>
          <Link to="?view=ports&q=differs">{counted(count, "port")} differed</Link> when the device was read at{" "}
          <Time at={data.readAt} />.{" "}
        </>
      )}
      {hasDrift && <Link to="?view=running">See all drift of this device.</Link>}
    </>
  );
}
