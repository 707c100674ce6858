// Preloaded into the server of a fixture. Its journal and waiting workflows store device addresses, so connections to
// those ports are sent to the free ports on which the test started the devices.
import { Socket } from "node:net";

const ports = JSON.parse(process.env.TENURE_TEST_PORTS);
const { connect } = Socket.prototype;

Socket.prototype.connect = function (target, ...rest) {
  const port = target?.host === "127.0.0.1" ? ports[target.port] : undefined;
  return connect.call(this, port === undefined ? target : { ...target, port }, ...rest);
};
