/** Reads a connection URL as libpq does. The driver's parser knows one host, and gives `sslmode` other meanings. */
import { BlockList, isIPv6 } from "node:net";
import { unescape } from "node:querystring";
import { StoreError } from "../../store-error.ts";

const SSL_MODES = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"] as const;
type SslMode = (typeof SSL_MODES)[number];

const LOGIN_METHODS = ["password", "md5", "scram-sha-256", "gss", "sspi", "oauth", "none"] as const;
export type LoginMethod = (typeof LOGIN_METHODS)[number];

/** The values of the driver's parameter `ssl`. */
const DRIVER_MODES = new Map<string, SslMode>([
  ["true", "verify-full"],
  ["1", "verify-full"],
  ["no-verify", "require"],
  ["0", "disable"],
]);

/** The parameters that Tenure reads, each with the variable that gives its default. */
const VARIABLES = {
  host: "PGHOST",
  hostaddr: "PGHOSTADDR",
  port: "PGPORT",
  dbname: "PGDATABASE",
  user: "PGUSER",
  password: "PGPASSWORD",
  options: "PGOPTIONS",
  application_name: undefined,
  connect_timeout: "PGCONNECT_TIMEOUT",
  target_session_attrs: "PGTARGETSESSIONATTRS",
  sslmode: "PGSSLMODE",
  sslrootcert: "PGSSLROOTCERT",
  sslcrl: "PGSSLCRL",
  sslcert: "PGSSLCERT",
  sslkey: "PGSSLKEY",
  sslpassword: undefined,
  sslnegotiation: "PGSSLNEGOTIATION",
  channel_binding: "PGCHANNELBINDING",
  require_auth: "PGREQUIREAUTH",
} as const;
type UrlParameters = Readonly<Partial<Record<keyof typeof VARIABLES | "ssl", string>>>;

export interface Host {
  /** What the certificate must name. */
  readonly name: string;
  /** A name, an IP address or the directory of a Unix socket. */
  readonly address: string;
  readonly port: number;
  readonly label: string;
  readonly sslMode: SslMode;
}

export interface LoginRules {
  /** Those that the server may ask for. */
  readonly methods: readonly LoginMethod[];
  readonly needsBinding: boolean;
}

export interface ConnectionUrl {
  /** Never holds a password. */
  readonly description: string;
  readonly hosts: readonly Host[];
  /** For each host. */
  readonly connectTimeoutMs: number;
  readonly login: LoginRules;
  readonly parameters: UrlParameters;
}

const CONNECT_TIMEOUT_SECONDS = 5;
/** No "@" may follow the hosts: an unescaped "/", "?" or "#" in a password would put a part of it into messages. */
const URL_FORM = /^postgres(?:ql)?:\/\/(?:([^:/?#]*)(?::([^/?#]*))?@)?([^/?#@]*)(?:\/([^?#@]*))?(?:\?([^@]*))?$/iu;
const HOST_FORM = /^(?:\[([^\]]+)\]|([^:[\]]*))(?::(\d*))?$/u;

/** Error: `wrong-storage`. */
export function parseConnectionUrl(url: string, environment: NodeJS.ProcessEnv): ConnectionUrl {
  const given = givenParameters(url.trim());
  const defaults = Object.entries(VARIABLES).map(([name, variable]) => [name, variable && environment[variable]]);
  const parameters = { ...withValues(defaults), ...given };
  const { target_session_attrs: target = "any", connect_timeout: timeout = "0", dbname } = parameters;
  if (!["any", "read-write", "primary", "prefer-standby"].includes(target))
    throw invalid(`has target_session_attrs=${target}, but Tenure needs the primary. Use read-write`);
  if (!/^-?\d{1,6}$/u.test(timeout)) throw invalid("must give connect_timeout in seconds");
  const hosts = hostsOf(parameters).map((host) => ({ ...host, sslMode: sslModeOf(host, given, parameters) }));
  return {
    description: `PostgreSQL at ${hosts.map(({ label }) => label).join(",")}${dbname === undefined ? "" : `/${dbname}`}`,
    hosts,
    connectTimeoutMs: (Number(timeout) > 0 ? Number(timeout) : CONNECT_TIMEOUT_SECONDS) * 1000,
    login: loginRulesOf(parameters),
    parameters,
  };
}

function givenParameters(url: string): UrlParameters {
  const [whole, user, password, authority = "", dbname, query] = URL_FORM.exec(url) ?? [];
  const hosts = authority.split(",").map((each) => HOST_FORM.exec(each));
  if (whole === undefined || hosts.includes(null)) {
    throw invalid(
      "must have the form postgres://USER:PASSWORD@HOST:PORT[,HOST:PORT]/DATABASE, with special characters percent-encoded",
    );
  }
  const host = hosts.map((each) => each?.[1] ?? each?.[2]).join(",");
  const port = hosts.map((each) => each?.[3]).join(",");
  const parts = Object.entries({ user, password, host, port, dbname });
  return withValues([...parts.map(([name, value = ""]) => [name, unescape(value)]), ...new URLSearchParams(query)]);
}

function withValues(entries: readonly (readonly (string | undefined)[])[]): UrlParameters {
  return Object.fromEntries(entries.flatMap(([name = "", value = ""]) => (value === "" ? [] : [[name, value]])));
}

function hostsOf({ hostaddr, host = hostaddr ?? "", port = "" }: UrlParameters): readonly Omit<Host, "sslMode">[] {
  const [names, ports, addresses] = [host.split(","), port.split(","), (hostaddr ?? host).split(",")];
  if (addresses.length !== names.length) throw invalid("must give one hostaddr for each host");
  if (ports.length > 1 && ports.length !== names.length) throw invalid("must give one port, or one for each host");
  return names.map((given, index) => {
    const name = given || "localhost";
    const digits = ports[index] ?? port;
    const number = Number(digits || "5432");
    if (!Number.isInteger(number) || number < 1 || number > 65_535) throw invalid("has an invalid port");
    const label = `${name.includes(":") ? `[${name}]` : name}${digits && `:${digits}`}`;
    return { name, address: (addresses[index] ?? "") || name, port: number, label };
  });
}

export function isRemote({ address }: Pick<Host, "address">): boolean {
  if (address.startsWith("/") || address.toLowerCase() === "localhost") return false;
  const loopback = new BlockList();
  loopback.addSubnet("127.0.0.0", 8);
  loopback.addAddress("::1", "ipv6");
  return !loopback.check(address, isIPv6(address) ? "ipv6" : "ipv4");
}

/** Unlike libpq, Tenure verifies another machine by default: whoever poses as the database can approve plans. */
function sslModeOf(host: Pick<Host, "address">, given: UrlParameters, parameters: UrlParameters): SslMode {
  const { sslmode, sslrootcert, sslnegotiation } = parameters;
  // Such URLs were verified before Tenure followed libpq, and must not fall back to plain text.
  const impliesTls = (given.sslrootcert ?? given.sslcert) !== undefined;
  const verifies = isRemote(host) || impliesTls || sslrootcert === "system" || sslnegotiation === "direct";
  const fallback = verifies ? "verify-full" : "prefer";
  const name = given.sslmode ?? DRIVER_MODES.get(given.ssl ?? "") ?? sslmode ?? fallback;
  const mode = SSL_MODES.find((each) => each === (name === "no-verify" ? "require" : name));
  if (mode === undefined) throw invalid(`has sslmode=${name}. Use one of ${SSL_MODES.join(", ")}`);
  if (sslrootcert === "system" && mode !== "verify-full")
    throw invalid("has sslrootcert=system, which needs sslmode=verify-full");
  return mode;
}

function loginRulesOf({ channel_binding: binding = "prefer", require_auth: required }: UrlParameters): LoginRules {
  if (!["disable", "prefer", "require"].includes(binding))
    throw invalid(`has channel_binding=${binding}. Use disable, prefer or require`);
  const names = required?.split(",") ?? [];
  const sign = names.every((name) => name.startsWith("!")) ? "!" : "";
  const named = LOGIN_METHODS.filter((method) => names.includes(sign + method));
  if (named.length < new Set(names).size)
    throw invalid(`has require_auth=${names.join()}. Use some of ${LOGIN_METHODS.join(", ")}, all or none with "!"`);
  const methods = sign === "" ? named : LOGIN_METHODS.filter((method) => !named.includes(method));
  return { methods, needsBinding: binding === "require" };
}

function invalid(problem: string): StoreError {
  return new StoreError("wrong-storage", `the PostgreSQL URL ${problem}`);
}
