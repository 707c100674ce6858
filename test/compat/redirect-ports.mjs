// Preloaded into the server of a fixture. Its journal and waiting workflows store device addresses, so connections to
// those ports are sent to the free ports on which the test started the devices.
import { Socket } from "node:net";

const { connect } = Socket.prototype;

Socket.prototype.connect = function (given, ...rest) {
  const ports = JSON.parse(process.env.TENURE_TEST_PORTS ?? "{}");
  // `net.connect` passes its arguments as one array.
  const [target, ...more] = Array.isArray(given) ? given : [given, ...rest];
  const port = target?.host === "127.0.0.1" ? ports[target.port] : undefined;
  return port === undefined ? connect.call(this, given, ...rest) : connect.call(this, { ...target, port }, ...more);
};
