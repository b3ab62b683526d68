// The program of the connection thread.
import { parentPort, workerData } from "node:worker_threads";
import type { ThreadData, ToConnection } from "../threads.js";
import { Session } from "./session.js";
import { exitIfBlocked, onSignal } from "./signals.js";

const data = workerData as ThreadData;
let signalled = false;

const session: Session = new Session(data, (message) => {
  parentPort?.postMessage(message);
  if (message.kind === "closed" && signalled && session.hasRunningTasks) exitIfBlocked();
});
parentPort?.on("message", (message: ToConnection) => session.handle(message));

if (data.settings.handleSignals) {
  onSignal(() => {
    signalled = true;
    session.handle({ kind: "stop" });
  });
}
