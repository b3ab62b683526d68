// A workflow of three tasks for Restate. Each task is a call to another service, so that the
// server hands it out and stores its result, as a coordinator does. The argument is the port.
import { createServer } from "node:http2";

// The SDK needs this function, which Node.js 20 lacks.
Promise.withResolvers ??= () => {
  const parts = {};
  parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return parts;
};
const { createEndpointHandler, service, workflow } = await import("@restatedev/restate-sdk");

const tasks = service({ name: "tasks", handlers: { echo: async (_, value) => value } });

async function run(context, input) {
  const client = context.serviceClient(tasks);
  const first = await client.echo(input);
  const second = await client.echo(first);
  return client.echo(second);
}

const services = [tasks, workflow({ name: "three", handlers: { run } })];
createServer(createEndpointHandler({ services })).listen(Number(process.argv[2]), "127.0.0.1");
