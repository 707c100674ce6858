/** A user of a simulated device that counts the passwords which the device receives, right or wrong. */
import { LOGIN } from "./pipeline-site.ts";

export function countedUser(password = LOGIN.password) {
  const seen = { logins: 0 };
  const user = {
    name: LOGIN.name,
    get password(): string {
      seen.logins += 1;
      return password;
    },
  };
  return { users: [user], seen };
}
