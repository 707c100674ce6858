/** Runs before each test file of the `postgres` project. */
import { beforeEach, inject } from "vitest";

const url = inject("postgresUrl");
process.env["TENURE_TEST_POSTGRES"] = url ?? "";
beforeEach(({ skip }) => {
  skip(url === undefined, "PostgreSQL is not installed");
});
