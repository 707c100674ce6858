import { sortNaturally } from "../../../model/natural-order.ts";
import type { Command } from "commander";
import type { DeviceDetail, DeviceView, StartedDevice } from "../../../contract/api/devices/views.ts";
import { addedText, deviceText, probeText, metadataTable } from "./device-text.ts";
import { type SettingOptions, settingOptions, settingRemovalOptions, settingsOf, ifAny } from "./settings.ts";
import { addDeviceRecovery } from "./recovery.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, firstArgument, argument, noWait } from "../command.ts";
import { waitForRun } from "../wait.ts";
import { deviceStatusText, timeText } from "../output/value-text.ts";
import { type MetadataOptions, metadataOf, metadataOptions, metadataRemovalOptions } from "./metadata.ts";
import { formatLabels } from "../../../model/device-metadata.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { addDeviceRestore } from "./restore.ts";
import { addDeviceTest } from "./device-test.ts";
import { addDeviceTrace } from "./trace.ts";
import { addDeviceDecommission } from "./decommission.ts";

interface ContactOptions extends SettingOptions, MetadataOptions {
  readonly wait: boolean;
}

export function addDevice(program: Command, cli: CliRun): void {
  const device = program.command("device").description("Add, change, list and remove devices");

  addCommand<SettingOptions>(device, cli, {
    usage: "probe [name]",
    traces: ([name], { address = "" }) => [name ?? address],
    summary: "Report how a device would be read, written and saved. Read-only; the device is not added.",
    examples: [
      "tenure device probe --address 192.0.2.1 --credentials env:R1 --accept-new-host-key",
      "tenure device probe r1 --provider gnmi --tls-ca ca.pem",
    ],
    options: settingOptions("optional"),
    run: async ({ session, args, options }) => {
      const body = { name: args[0], ...(await settingsOf(options)) };
      const { run, probe } = await session.api.call("POST /v1/probes", { body });
      await waitForRun(session, "probe", run, "probing");
      const report = await session.api.call("GET /v1/probes/:probe", { params: { probe } });
      session.result(report, () => probeText(report));
      return report.problem === undefined ? ExitCode.ok : ExitCode.failed;
    },
  });

  addCommand<ContactOptions & { readonly address: string; readonly credentials: string }>(device, cli, {
    usage: "add <name>",
    traces: firstArgument,
    summary: "Contact a device, check its host key, fetch its YANG modules and record it. Nothing is written to it.",
    examples: [
      "tenure device add r1 --address 192.0.2.1:830 --credentials env:R1 --host-key SHA256:..",
      "tenure device add lab --address 127.0.0.1:8300 --credentials file:/etc/tenure/lab.json --accept-new-host-key",
      "tenure device add r2 --address r2.example.net --credentials agent:noc --jump-host noc@bastion.example.net",
      "tenure device add leaf1 --address 192.0.2.3:57400 --credentials env:LEAF --tls-ca ca.pem --yang models/",
    ],
    options: [...settingOptions("required"), ...metadataOptions(), noWait()],
    run: async ({ session, args, options }) => {
      const settings = { ...(await settingsOf(options)), ...(await metadataOf(options)) };
      const body = { name: argument(args, 0), ...settings, address: options.address, credentials: options.credentials };
      return contact(session, await session.api.call("POST /v1/devices", { body }), options);
    },
  });

  addCommand<ContactOptions>(device, cli, {
    usage: "set <name>",
    traces: firstArgument,
    summary:
      "Change settings and contact the device with them; without options, fetch its modules again. Labels and variables need no contact, and take a selector.",
    examples: [
      "tenure device set r1 --host-key SHA256:..",
      "tenure device set r1 --address 192.0.2.7:830",
      "tenure device set r1",
      "tenure device set r1 --label role=leaf --var asn=65001",
    ],
    options: [
      ...settingOptions("optional"),
      ...settingRemovalOptions(),
      ...metadataOptions(),
      ...metadataRemovalOptions(),
      noWait(),
    ],
    run: async ({ session, args, options }) => {
      const params = { device: argument(args, 0) };
      const body = await settingsOf(options);
      const metadata = await metadataOf(options);
      const needsContact = metadata === undefined || ifAny(body) !== undefined;
      if (needsContact && isSelector(params.device))
        throw usageError("with a selector, device set changes only labels and variables");
      const updated =
        metadata === undefined
          ? []
          : await session.api.call("POST /v1/devices/:device/metadata", { params, body: metadata });
      if (!needsContact) {
        session.result(updated, () => metadataTable(updated));
        return ExitCode.ok;
      }
      return contact(session, await session.api.call("POST /v1/devices/:device/settings", { params, body }), options);
    },
  });

  addCommand(device, cli, {
    usage: "list [selector]",
    summary: "List devices and their sync status.",
    examples: ["tenure device list", "tenure device list role=leaf,site=ams", "tenure device list --json"],
    run: async ({ session, args }) => {
      const devices = await session.api.call("GET /v1/devices", { query: { selector: args[0] } });
      session.result(devices, () =>
        table(
          ["name", "id", "address", "provider", "profile", "state", "sync", "last contact", "labels"],
          sortNaturally(devices, ({ name }) => name).map((each) => [
            each.name,
            each.id,
            each.address,
            each.provider,
            each.profile.name ?? "",
            each.state,
            deviceStatusText(each),
            each.lastContact === undefined ? "unknown" : timeText(each.lastContact),
            formatLabels(each.labels),
          ]),
          "no devices",
        ),
      );
      return ExitCode.ok;
    },
  });

  addCommand(device, cli, {
    usage: "show <name>",
    summary: "Show a device's settings, profile, links, conditions, services and open plans.",
    examples: ["tenure device show r1"],
    run: async ({ session, args }) => {
      const params = { device: argument(args, 0) };
      const detail = await session.api.call("GET /v1/devices/:device", { params });
      const links = await session.api.call("GET /v1/devices/:device/links", { params });
      session.result({ ...detail, links }, () => deviceText(detail, links));
      return ExitCode.ok;
    },
  });

  addCommand(device, cli, {
    usage: "rename <old> <new>",
    summary: "Rename a device. Older revisions still accept the old name.",
    examples: ["tenure device rename r1 core-1"],
    run: async ({ session, args }) => {
      const params = { device: argument(args, 0) };
      const view = await session.api.call("POST /v1/devices/:device/name", {
        params,
        body: { name: argument(args, 1) },
      });
      session.result(view, () => `renamed device ${params.device} to ${view.name}`);
      return ExitCode.ok;
    },
  });

  for (const [command, summary] of [
    ["pause", "Pause writes to a device. Imports and drift checks continue."],
    ["resume", "Resume writes to a device."],
  ] as const) {
    addCommand(device, cli, {
      usage: `${command} <name>`,
      summary,
      examples: [`tenure device ${command} r1`, `tenure device ${command} site=ams`],
      run: async ({ session, args }) => {
        const views = await session.api.call(`POST /v1/devices/:device/${command}`, {
          params: { device: argument(args, 0) },
        });
        session.result(views, () =>
          [views]
            .flat()
            .map(({ name, state }) => `device ${name} is ${state}`)
            .join("\n"),
        );
        return ExitCode.ok;
      },
    });
  }

  addDeviceRecovery(device, cli);
  addDeviceTest(device, cli);
  addDeviceTrace(device, cli);
  addDeviceRestore(device, cli);
  addDeviceDecommission(device, cli);

  addCommand(device, cli, {
    usage: "remove <name>",
    summary:
      "Remove a device from Tenure, keeping its history and its running configuration. Refused while a service or an open plan targets it.",
    examples: ["tenure device remove r1"],
    run: async ({ session, args }) => {
      const view = await session.api.call("DELETE /v1/devices/:device", { params: { device: argument(args, 0) } });
      session.result(view, () => `device ${view.name} is removed; nothing was written to it`);
      return ExitCode.ok;
    },
  });
}

async function contact(session: Session, started: StartedDevice, options: ContactOptions): Promise<ExitCode> {
  if (!options.wait) {
    session.result(
      started,
      () => `device ${started.name} has id ${started.device}; it is being contacted (${started.run})`,
    );
    return ExitCode.ok;
  }
  const result = await waitForRun(session, "device", started.run, `contacting ${started.name}`).catch(
    (error: unknown) => {
      throw namingDevice(error, started.name);
    },
  );
  const detail = await session.api.call("GET /v1/devices/:device", { params: { device: started.device } });
  session.result({ ...detail, modules: result.modules }, () => addedText(detail, result.modules));
  for (const { name } of await sameHostKey(session, detail))
    session.remark(
      `${name} has the same host key. If it is the same device, remove one of the two, or their locks will block each other`,
    );
  return ExitCode.ok;
}

/** A provider knows only the address. */
function namingDevice(error: unknown, name: string): unknown {
  if (!(error instanceof CliError) || error.body.message.split(/[\s:,]+/u).includes(name)) return error;
  return new CliError({ ...error.body, message: `${name}: ${error.body.message}` });
}

/** Cloned images share a host key too, so a match is only a hint. */
async function sameHostKey(session: Session, { id, hostKey }: DeviceDetail): Promise<readonly DeviceView[]> {
  if (hostKey.kind !== "pinned") return [];
  const devices = await session.api.call("GET /v1/devices");
  return devices.filter(
    (other) => other.id !== id && other.hostKey.kind === "pinned" && other.hostKey.sha256 === hostKey.sha256,
  );
}
