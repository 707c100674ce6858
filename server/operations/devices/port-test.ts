/** The edit of a device test on a spare port. */
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { networkOf } from "../../../plan/cli/roles/network.ts";
import { ticketsOf, ticketsText } from "../../../plan/device-test/port-tickets.ts";
import { findPort, portProblem, portRefusal } from "../../../plan/device-test/spare-port.ts";
import type { PortTicket } from "../../../plan/device/profile/cli-port-tickets.ts";
import type { Edit } from "../../../services/edits/edit.ts";
import { desiredOf, treeOf } from "../../inventory/history/desired-configuration.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { badRequest } from "../../base/request-error.ts";

export async function portEdit(
  context: RequestContext,
  device: DeviceRecord,
  typed: string,
  skip: readonly string[],
): Promise<{ readonly port: string; readonly edit: Edit }> {
  const desired = await desiredOf(context, device.id, {});
  const profile = context.profileOf(device);
  const tickets = ticketsOf(profile);
  if (tickets.length === 0 || profile.roles === undefined)
    throw badRequest(
      `profile ${profile.name} of ${device.name} has no port tickets. Test without --port, or add shell.portTickets and roles to the profile`,
    );
  const network = networkOf(profile.roles, await treeOf(context, desired));
  const port = findPort(network, typed);
  if (port === undefined)
    throw badRequest(
      `${device.name} has no port ${JSON.stringify(typed)}. For the names, run: tenure show ${device.name}`,
    );
  const problem = portProblem(port, desired.links);
  if (problem !== undefined) throw badRequest(portRefusal(device.name, port.name, problem));
  const file = { name: "port-tickets.cfg", text: ticketsText(network, port, remaining(tickets, skip)) };
  return { port: port.name, edit: { kind: "load", file, refusesUnmatched: true } };
}

function remaining(tickets: readonly PortTicket[], skip: readonly string[]): readonly PortTicket[] {
  const names = tickets.map(({ name }) => name);
  const unknown = skip.find((name) => !names.includes(name));
  if (unknown !== undefined) throw badRequest(`no ticket ${JSON.stringify(unknown)}; --skip takes ${names.join(", ")}`);
  const left = tickets.filter(({ name }) => !skip.includes(name));
  if (left.length === 0) throw badRequest("--skip leaves no ticket; test without --port");
  return left;
}
