import { expect, it } from "vitest";
import { parseConnectionUrl } from "../../../graph/backend/postgres/connection-url.ts";

it.each([
  ["u@a:1,[::1],b:3/d", ["a 1", "::1 5432", "b 3"]],
  ["/d?host=a,b&port=7", ["a 7", "b 7"]],
  ["u:p@ss@a/d", ["a 5432"]],
  ["%2Frun%2Fpostgresql/d", ["/run/postgresql 5432"]],
  ["u@/d", ["from-variable 5432"]],
])("reads the hosts of %s", (rest, expected) => {
  const { hosts } = parseConnectionUrl(`postgres://${rest}`, { PGHOST: "from-variable" });
  expect(hosts.map(({ address, port }) => `${address} ${String(port)}`)).toEqual(expected);
});

it.each([
  ["", undefined, "verify-full"],
  ["", "prefer", "prefer"],
  ["", "require", "require"],
  ["sslmode=disable", "require", "disable"],
  ["sslmode=no-verify", undefined, "require"],
  ["ssl=true", undefined, "verify-full"],
  ["ssl=true", "disable", "verify-full"],
  ["ssl=0", "require", "disable"],
  ["sslrootcert=ca.pem", undefined, "verify-full"],
])("reads ?%s with PGSSLMODE=%s as %s", (query, PGSSLMODE, mode) => {
  expect(parseConnectionUrl(`postgresql://a/d?${query}`, { PGSSLMODE }).hosts).toMatchObject([{ sslMode: mode }]);
});

it("verifies by default only the hosts on other machines", () => {
  const { hosts } = parseConnectionUrl("postgres:///d?host=localhost,::1,/run/postgresql,a", {});
  expect(hosts.map(({ sslMode }) => sslMode)).toEqual(["prefer", "prefer", "prefer", "verify-full"]);
});

it.each([
  ["sslmode=verify", "Use one of"],
  ["sslmode=require&sslrootcert=system", "needs sslmode=verify-full"],
  ["target_session_attrs=standby", "needs the primary"],
  ["port=1,2", "one for each host"],
  ["port=70000", "invalid port"],
  ["channel_binding=required", "Use disable, prefer or require"],
  ["require_auth=scram", "Use some of"],
  ["require_auth=md5,!password", "all or none"],
])("refuses ?%s", (query, message) => {
  expect(() => parseConnectionUrl(`postgres://a/d?${query}`, {})).toThrow(message);
});
