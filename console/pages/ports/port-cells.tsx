import { Fragment, type ReactNode } from "react";
import { Link } from "react-router";
import type { PortSettings, PortView } from "../../../contract/api/ports/routes.ts";
import { url } from "../../api/request.ts";
import { Name, Sentence, Text } from "../../components/text.tsx";
import { UNKNOWN } from "./port-text.ts";

export function PortName({ port }: { readonly port: PortView }): ReactNode {
  const { name, desired, running, differs } = port;
  const difference =
    desired === undefined ? "only on the device" : running === undefined ? "not on the device" : "differs";
  return (
    <span>
      <Name>{name}</Name> {differs === true && <span className="badge warn">{difference}</span>}
    </span>
  );
}

interface SettingProps {
  readonly port: PortView;
  readonly textOf: (settings: PortSettings) => string;
  /** Why the setting is not fully known. */
  readonly reason?: string | undefined;
  /** Follows the desired value. */
  readonly note?: string | undefined;
}

/** The desired value, and below it that of the device if it is another. */
export function Setting({ port: { desired, running }, textOf, reason, note }: SettingProps): ReactNode {
  const text = desired === undefined ? "" : textOf(desired);
  const found = running === undefined ? text : textOf(running);
  return (
    <>
      {text !== "" && (
        <span className={text === UNKNOWN ? "muted" : undefined}>
          <Text>{text}</Text>
        </span>
      )}
      {note !== undefined && (
        <span className="muted">
          {" "}
          <Name>{note}</Name>
        </span>
      )}
      {reason !== undefined && (
        <div className="hint">
          <Sentence>{reason}</Sentence>
        </div>
      )}
      {found !== text && (
        <div className="on-device">
          On the device: <Text>{found === "" ? "none" : found}</Text>
        </div>
      )}
    </>
  );
}

export function Owners({ port: { owners } }: { readonly port: PortView }): ReactNode {
  if (owners.length === 0) return <span className="muted">no service</span>;
  return owners.map(({ service }, index) => (
    <Fragment key={service}>
      {index > 0 && ", "}
      <Link to={url`/services/${service}`} title={service}>
        <Name>{service}</Name>
      </Link>
    </Fragment>
  ));
}

interface ActionProps {
  readonly device: string;
  readonly port: PortView;
  readonly onEdit: () => void;
}

export function PortAction({ device, port: { name, desired, obstacle, owners }, onEdit }: ActionProps): ReactNode {
  if (desired === undefined) return null;
  if (obstacle === undefined)
    return (
      <button type="button" aria-label={`Edit ${name}`} data-port={name} onClick={onEdit}>
        Edit
      </button>
    );
  const template = owners.find(({ kind }) => kind === "template");
  if (template !== undefined) return <Link to={url`/services/${template.service}`}>Open its service</Link>;
  return (
    <Link to={url`/propose?devices=${device}`} title={`No form, because ${obstacle}`}>
      Propose a change
    </Link>
  );
}
