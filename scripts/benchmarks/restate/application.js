// The application for Restate that ../applications.py describes. The variable WORKFLOW names its form.
// The installation adds callers.js, which the application for DistriC also uses.
/** @import { Context, WorkflowContext } from "@restatedev/restate-sdk" */
/** @import { Value } from "./callers.js" */
import { createServer } from "node:http2";
import { connect } from "@restatedev/restate-sdk-clients";
import { runCallers } from "./callers.js";
import { postOrder } from "./order.js";

// The SDK needs this function, which Node.js 20 lacks.
function withResolvers() {
  const parts = {};
  const promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return Object.assign(parts, { promise });
}
if (!Reflect.has(Promise, "withResolvers")) Object.assign(Promise, { withResolvers });
const { createEndpointHandler, service, workflow } = await import("@restatedev/restate-sdk");

/** @type {(context: Context, value: Value) => Promise<Value>} */
const echo = (_, value) => Promise.resolve(value);
const tasks = service({ name: "tasks", handlers: { echo } });

/** @type {(context: WorkflowContext, input: Value) => Promise<Value>} */
async function steps(context, input) {
  const first = await context.run("a", () => input);
  const second = await context.run("b", () => first);
  return context.run("c", () => second);
}

/** @type {(context: WorkflowContext, input: Value) => Promise<Value>} */
async function calls(context, input) {
  const client = context.serviceClient(tasks);
  const first = await client.echo(input);
  const second = await client.echo(first);
  return client.echo(second);
}

const three = workflow({ name: "three", handlers: { run: process.env.WORKFLOW === "calls" ? calls : steps } });

if (process.argv[2] === "worker") {
  const order = workflow({ name: "order", handlers: { run: postOrder } });
  const orders = service({ name: "orders", handlers: { run: postOrder }, options: { journalRetention: 0 } });
  const handler = createEndpointHandler({ services: [tasks, three, order, orders] });
  createServer(handler).listen(Number(process.env.WORKER_PORT), "127.0.0.1");
} else {
  const ingress = connect({ url: `http://127.0.0.1:${Number(process.env.INGRESS_PORT)}` });
  await runCallers(async (id) => {
    const client = ingress.workflowClient(three, id);
    await client.workflowSubmit({ value: id });
    return client.workflowAttach();
  });
}
