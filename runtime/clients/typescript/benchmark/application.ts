// The application in TypeScript that scripts/benchmarks/applications.py describes and runs.
import { Client, Worker } from "distric";
import { runCallers, type Value } from "./callers.js";

if (process.argv[2] === "worker") {
  const worker = new Worker();
  worker.task("bench.echo", { value: "string" }, ({ value }) => ({ value }));
  await worker.run();
} else {
  const client = new Client();
  await runCallers(async (id) => {
    const instance = await client.run<Value>("three", { value: id }, { id });
    return instance.result();
  });
}
