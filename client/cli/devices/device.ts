import type { Command } from "commander";
import type { StartedRun } from "../../../contract/api/common.ts";
import type { DeviceDetail, DeviceView, ProbeReport, StartedDevice } from "../../../contract/api/devices/views.ts";
import type { AddDeviceResult } from "../../../contract/workflows/inventory.ts";
import { addedText, deviceText, probeText, metadataTable } from "./device-text.ts";
import { type SettingOptions, settingOptions, settingRemovalOptions, settingsOf, ifAny } from "./settings.ts";
import { addDeviceRecoveryVerbs } from "./recovery.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument, noWait } from "../command.ts";
import { waitForRun } from "../wait.ts";
import { syncText } from "../output/value-text.ts";
import { type MetadataOptions, metadataOf, metadataOptions, metadataRemovalOptions } from "./metadata.ts";
import { formatLabels } from "../../../model/device-metadata.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { addDeviceTest } from "./device-test.ts";

interface ContactOptions extends SettingOptions, MetadataOptions {
  readonly wait: boolean;
}

export function addDevice(program: Command, cli: CliRun): void {
  const device = program.command("device").description("Add, change, list and remove devices");

  addCommand<SettingOptions>(device, cli, {
    usage: "probe [name]",
    summary: "Report how a device would be read, written and saved. Read-only; the device is not added.",
    examples: [
      "tenure device probe --address 192.0.2.1 --credentials env:R1 --accept-new-host-key",
      "tenure device probe r1 --provider gnmi --tls-ca ca.pem",
    ],
    options: settingOptions("optional"),
    run: async ({ session, args, options }) => {
      const request = { name: args[0], ...(await settingsOf(options)) };
      const { run, probe } = await session.api.post<StartedRun & { readonly probe: string }>("/probes", request);
      await waitForRun(session, run, "probing");
      const report = await session.api.get<ProbeReport>(`/probes/${probe}`);
      session.result(report, () => probeText(report));
      return report.problem === undefined ? ExitCode.ok : ExitCode.failed;
    },
  });

  addCommand<ContactOptions>(device, cli, {
    usage: "add <name>",
    summary: "Contact a device, check its host key, fetch its YANG modules and record it. Nothing is written to it.",
    examples: [
      "tenure device add r1 --address 192.0.2.1:830 --credentials env:R1 --host-key SHA256:..",
      "tenure device add lab --address 127.0.0.1:8300 --credentials file:/etc/tenure/lab.json --accept-new-host-key",
      "tenure device add r2 --address r2.example.net --credentials agent:noc --jump-host noc@bastion.example.net",
      "tenure device add leaf1 --address 192.0.2.3:57400 --credentials env:LEAF --tls-ca ca.pem --yang models/",
    ],
    options: [...settingOptions("required"), ...metadataOptions(), noWait()],
    run: async ({ session, args, options }) => {
      const request = { name: argument(args, 0), ...(await settingsOf(options)), ...(await metadataOf(options)) };
      return contact(session, await session.api.post<StartedDevice>("/devices", request), options);
    },
  });

  addCommand<ContactOptions>(device, cli, {
    usage: "set <name>",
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
      const request = await settingsOf(options);
      const metadata = await metadataOf(options);
      const needsContact = metadata === undefined || ifAny(request) !== undefined;
      if (needsContact && isSelector(argument(args, 0)))
        throw usageError("with a selector, device set changes only labels and variables");
      const updated =
        metadata === undefined ? [] : await session.api.post<readonly DeviceView[]>(`${path(args)}/metadata`, metadata);
      if (!needsContact) {
        session.result(updated, () => metadataTable(updated));
        return ExitCode.ok;
      }
      return contact(session, await session.api.post<StartedDevice>(`${path(args)}/settings`, request), options);
    },
  });

  addCommand(device, cli, {
    usage: "list [selector]",
    summary: "List devices and their sync status.",
    examples: ["tenure device list", "tenure device list role=leaf,site=ams", "tenure device list --json"],
    run: async ({ session, args }) => {
      const devices = await session.api.get<readonly DeviceView[]>("/devices", { selector: args[0] });
      session.result(devices, () =>
        table(
          ["name", "id", "address", "provider", "profile", "state", "sync", "labels"],
          devices.map((each) => [
            each.name,
            each.id,
            each.address,
            each.provider,
            each.profile.name ?? "",
            each.state,
            syncText(each.sync),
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
    summary: "Show a device's settings, profile, conditions, services and open plans.",
    examples: ["tenure device show r1"],
    run: async ({ session, args }) => {
      const detail = await session.api.get<DeviceDetail>(path(args));
      session.result(detail, () => deviceText(detail));
      return ExitCode.ok;
    },
  });

  addCommand(device, cli, {
    usage: "rename <old> <new>",
    summary: "Rename a device. Older revisions still accept the old name.",
    examples: ["tenure device rename r1 core-1"],
    run: async ({ session, args }) => {
      const view = await session.api.post<DeviceView>(`${path(args)}/name`, { name: argument(args, 1) });
      session.result(view, () => `renamed device ${argument(args, 0)} to ${view.name}`);
      return ExitCode.ok;
    },
  });

  for (const [verb, summary] of [
    ["pause", "Pause writes to a device. Imports and drift checks continue."],
    ["resume", "Resume writes to a device."],
  ] as const) {
    addCommand(device, cli, {
      usage: `${verb} <name>`,
      summary,
      examples: [`tenure device ${verb} r1`, `tenure device ${verb} site=ams`],
      run: async ({ session, args }) => {
        const views = await session.api.post<DeviceView | readonly DeviceView[]>(`${path(args)}/${verb}`);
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

  addDeviceRecoveryVerbs(device, cli);
  addDeviceTest(device, cli);

  addCommand(device, cli, {
    usage: "remove <name>",
    summary:
      "Remove a device from Tenure, keeping its history and its running configuration. Refused while a service or an open plan targets it.",
    examples: ["tenure device remove r1"],
    run: async ({ session, args }) => {
      const view = await session.api.delete<DeviceView>(path(args));
      session.result(view, () => `device ${view.name} is removed; nothing was written to it`);
      return ExitCode.ok;
    },
  });
}

function path(args: readonly string[]): string {
  return `/devices/${encodeURIComponent(argument(args, 0))}`;
}

async function contact(session: Session, started: StartedDevice, options: ContactOptions): Promise<ExitCode> {
  if (!options.wait) {
    session.result(
      started,
      () => `device ${started.name} has id ${started.device}; it is being contacted (${started.run})`,
    );
    return ExitCode.ok;
  }
  const result = await waitForRun<AddDeviceResult>(session, started.run, `contacting ${started.name}`).catch(
    (error: unknown) => {
      throw namingDevice(error, started.name);
    },
  );
  const detail = await session.api.get<DeviceDetail>(`/devices/${started.device}`);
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

/** Images that were copied have one key as well, so this is no more than a sign. */
async function sameHostKey(session: Session, { id, hostKey }: DeviceDetail): Promise<readonly DeviceView[]> {
  if (hostKey.kind !== "pinned") return [];
  const devices = await session.api.get<readonly DeviceView[]>("/devices");
  return devices.filter(
    (other) => other.id !== id && other.hostKey.kind === "pinned" && other.hostKey.sha256 === hostKey.sha256,
  );
}
