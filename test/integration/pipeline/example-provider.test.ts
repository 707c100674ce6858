/** The example of docs/development/providers.md, registered in a worker and driven from the command line. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createServer } from "node:tls";
import { expect, it, onTestFinished, vi } from "vitest";
import { SEARCH_ATTRIBUTES } from "../../../contract/temporal/task-queue.ts";
import { startDevServer } from "../../../runtime/temporal/dev-server.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { runWorker } from "../../../worker/run-worker.ts";
import { TLS } from "../../support/gnmi/lab.ts";
import { listen } from "../../support/gnmi/scripted-server.ts";
import { register } from "../../support/json-lines-provider.ts";
import { mtuService } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

const config = (more: object): object => ({
  "tenure-demo-interfaces:interfaces": {
    interface: [{ name: "eth0", type: "tenure-demo-interfaces:ethernet", ...more }],
  },
});

function serve(device: { running: unknown }): Promise<number> {
  const server = createServer({ ...TLS, requestCert: true }, (socket) => {
    createInterface(socket)
      .on("error", () => undefined)
      .once("line", (line) => {
        if (line.startsWith("PUT ")) device.running = JSON.parse(line.slice(4));
        socket.end(`OK ${line === "MODULES" ? "tenure-demo-interfaces" : JSON.stringify(device.running)}\n`);
      });
  });
  return listen((socket) => server.emit("connection", socket));
}

/** Returns the data directory. */
async function startTenure(): Promise<string> {
  const dataFolder = await mkdtemp(join(tmpdir(), "tenure-provider-"));
  onTestFinished(() => rm(dataFolder, { recursive: true, force: true }));
  const temporal = await startDevServer({
    program: resolveTemporalProgram().path,
    storage: { kind: "memory" },
    searchAttributes: SEARCH_ATTRIBUTES,
  });
  onTestFinished(() => temporal.stop());
  vi.stubEnv("TENURE_LOG", "error");
  onTestFinished(() => void vi.unstubAllEnvs());
  const registry = createRegistry();
  register(registry);
  const worker = await runWorker({
    role: "all",
    dataFolder,
    temporal: { address: temporal.address, ui: undefined },
    registry,
  });
  onTestFinished(() => {
    worker.shutdown();
    return worker.ended;
  });
  return dataFolder;
}

it("shows in docs/development/providers.md the code that runs here", async () => {
  const code = await readFile("test/support/json-lines-provider.ts", "utf8");
  expect(await readFile("docs/development/providers.md", "utf8")).toContain(`\`\`\`ts\n${code}\`\`\``);
});

it("adds, imports, changes and checks a device with the example provider", async () => {
  const device = { running: config({}) };
  const [port, home] = [await serve(device), await startTenure()];
  const file = async (name: string, text: string): Promise<string> => {
    await writeFile(join(home, name), text, { mode: 0o600 });
    return join(home, name);
  };
  const tenure = async (args: readonly string[], expected = 0): Promise<string> => {
    const { code, out, err } = await runInProcess(args, { TENURE_HOME: home });
    expect(code, out + err).toBe(expected);
    return out;
  };
  await tenure([
    ...`device add box1 --provider json-lines --address 127.0.0.1:${String(port)} --yang examples/yang`.split(" "),
    ...["--tls-ca", await file("ca.pem", TLS.ca), "--tls-cert", await file("client.pem", TLS.client.cert)],
    ...["--credentials", `file:${await file("login.json", JSON.stringify({ key: TLS.client.key }))}`],
  ]);
  await tenure(["import", "box1"]);
  const service = await file(
    "jumbo.yaml",
    mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["box1"] }),
  );
  const [approve] = /approve \S+ --digest \w+/u.exec(await tenure(["service", "put", service]))!;
  await tenure(approve.split(" "));
  expect(device.running).toEqual(config({ mtu: 9000 }));
  await tenure(["drift", "box1"]);
  device.running = config({ mtu: 1400 });
  expect(await tenure(["drift", "box1"], 3)).toContain("1400");
});
