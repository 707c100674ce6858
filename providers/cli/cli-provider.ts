/** The CLI provider. Each connection is one SSH shell. */
import { setTimeout } from "node:timers/promises";
import { z } from "zod";
import { type DialectSource, dialectModule } from "../../codec/cli/dialect.ts";
import { CLI_MODULE } from "../../codec/cli/pattern.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { authenticationOf } from "../../plan/device/profile/authentication-rules.ts";
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type {
  ConnectRequest,
  DeviceConnection,
  FetchModule,
  ListModules,
  Provider,
  ReadOutput,
  TraceSession,
} from "../capability.ts";
import { ProviderError } from "../error.ts";
import type { ReadState, ReadTables } from "../read-state.ts";
import { type ReadConfig, type ReadPartly, digestOfParts, readsOf } from "../read.ts";
import type { ProviderRegistry } from "../registry.ts";
import { connectSsh } from "../transport/ssh-connection.ts";
import type { WriteConfig } from "../write.ts";
import { loginGreeting } from "./access/login-greeting.ts";
import { portsIn } from "./access/route-output.ts";
import type { Ends } from "./access/session-ends.ts";
import { traceSession } from "./access/trace-session.ts";
import { EXEC_PROMPT, execTerminal } from "./exec-terminal.ts";
import { identityRows } from "./identity.ts";
import { awaitLogin, prepare } from "./login.ts";
import { groupsIn } from "./output-groups.ts";
import { cliPrefixSource } from "./read-prefixes.ts";
import type { Schema } from "../../model/schema.ts";
import { readPartly, readRunning, runningDaemons } from "./read-running.ts";
import { readStatus } from "./read-status.ts";
import { Shell, matchesAny, refusedSetup } from "./shell.ts";
import { cliWriter, mechanismOf } from "./write/cli-writer.ts";
import { cliTableSource } from "./read-tables.ts";

const ipAddress = z.union([z.ipv4(), z.ipv6()], "expected an IP address");

export const cliProvider: Provider = {
  name: "cli",
  defaultPorts: { ssh: 22 },
  profiles: [standardProfile("cli")],
  profileOptions: z.strictObject({
    lab: z.enum(["true", "false"]).optional(),
    writeUntested: z.enum(["true", "false"]).optional(),
    disabledDaemons: z.string().optional(),
    skipReads: z.string().optional(),
    promoteSecondaries: z.enum(["true", "false"]).optional(),
    managementSource: ipAddress.optional(),
    managementAddress: ipAddress.optional(),
  }),
  isOnlyByName: true,
  connect: connectCli,
};

export function register(registry: ProviderRegistry): void {
  registry.register(cliProvider);
}

type CliConnection = DeviceConnection &
  ListModules &
  FetchModule &
  ReadConfig &
  Partial<ReadPartly> &
  ReadState &
  ReadTables &
  WriteConfig &
  TraceSession &
  ReadOutput;

async function connectCli(request: ConnectRequest): Promise<CliConnection> {
  const { endpoint, credentials, profile, signal, deadline, trace } = request;
  const { shell: rules = {}, dialect = {} } = profile;
  if (endpoint.kind !== "ssh")
    throw new ProviderError({ code: "InvalidArgument", message: "the CLI provider needs SSH" });
  const connection = await connectSsh({
    ...endpoint,
    credentials,
    signal,
    trace,
    authentication: authenticationOf(profile),
  });
  const { target, address, localAddress, ssh, close, destroy } = connection;
  signal.addEventListener("abort", destroy, { once: true });
  try {
    const options = {
      target,
      signal,
      deadline,
      timeouts: replyTimeouts(profile),
      rules: rules.terminal === false ? { ...rules, prompt: `^${EXEC_PROMPT}$` } : rules,
      maxMessageBytes: request.maxMessageBytes,
      trace,
      skippedReads: z.string().safeParse(profile.options?.["skipReads"]).data?.split(","),
    };
    const shell = new Shell(
      rules.terminal === false ? execTerminal(connection.exec) : await connection.openShell(),
      options,
    );
    const loginMessage = await awaitLogin(shell);
    await prepare(shell, request);
    const mechanism = await mechanismOf(shell, rules);
    const warnings = [...refusedSetup(shell), ...(mechanism?.warning === undefined ? [] : [mechanism.warning])];
    const readOutput = (command: string, stopAfterSeconds?: number): Promise<string> =>
      shell.run(command, { timeout: "read", stopAfterSeconds });
    return {
      target,
      address,
      localAddress,
      ssh,
      close,
      announcement: [`dialect=${dialectDigest(dialect)}`],
      listModules: async () => ({
        modules: [{ name: CLI_MODULE, role: "implement" }],
        release: JSON.stringify(profile.options?.["disabledDaemons"]),
        ...(warnings.length > 0 && { warnings }),
        identity: await identityRows(shell, profile.name === cliProvider.profiles[0].name),
      }),
      fetchModule: async ({ name }) =>
        name === CLI_MODULE ? dialectModule({ ...dialect, daemons: await runningDaemons(shell, rules) }) : undefined,
      ...readsOf((schema) => readRunning(shell, rules, schema, profile.facts?.patterns)),
      ...(rules.daemons !== undefined && { readPartly: (schema: Schema) => readPartly(shell, rules, schema) }),
      readState: (schema, path) => readStatus(shell, profile, schema, path),
      tableSource: () => cliTableSource(rules, readOutput, shell.skippedReads),
      prefixSource: () => rules.prefixes && cliPrefixSource(rules.prefixes, readOutput),
      readOutput,
      readPorts: async ({ ports }) =>
        portsIn(groupsIn(await shell.run(ports.command, { timeout: "read" }), ports.patterns)),
      traceSession: (access) =>
        traceSession({
          rules: access,
          run: (command) => shell.run(command, { timeout: "read" }),
          loginMessage,
          pause: (ms) => setTimeout(ms),
          greeting: () =>
            loginGreeting(connection.openShell, {
              limitMs: options.timeouts.requestMs,
              isWanted: (line) => matchesAny(access.session.patterns, line),
              isPrompt: shell.isPrompt,
            }),
          socket: { source: localAddress, address },
          stated: statedEnds(request),
        }),
      writer: (own) => mechanism && cliWriter(shell, own, mechanism),
    };
  } catch (error) {
    destroy();
    throw error;
  }
}

const dialectDigests = new WeakMap<DialectSource, string>();

/** A large dialect is too costly to hash for each connection. */
function dialectDigest(dialect: DialectSource): string {
  const keys = [...Object.keys(dialect).sort(), "start", "end"];
  return getOrCreate(dialectDigests, dialect, () => digestOfParts([JSON.stringify(dialect, keys)]));
}

function statedEnds({ profile }: ConnectRequest): Ends {
  const stated = (name: string): string | undefined => ipAddress.safeParse(profile.options?.[name]).data;
  return { source: stated("managementSource"), address: stated("managementAddress") };
}
