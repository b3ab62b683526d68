// The program of the connection thread.
import { parentPort, workerData } from "node:worker_threads";
import type { ThreadData, ToConnection } from "../threads.js";
import { Session } from "./session.js";

const session = new Session(workerData as ThreadData, (message) => parentPort?.postMessage(message));
parentPort?.on("message", (message: ToConnection) => {
  session.handle(message);
});
