// Stops the process after a signal although a task blocks the main thread.
import { writeSync } from "node:fs";
import { createRequire } from "node:module";
import { EXIT_MILLIS, SIGNALS } from "../threads.js";

/**
 * Lets this thread receive SIGTERM and SIGINT too. Node.js offers signals only to the main thread, so this uses an
 * internal module. If a release does not have it, the worker stops when the main thread handles the signal.
 */
export function onSignal(listener: () => void): void {
  try {
    const internal = createRequire(import.meta.url)("internal/process/signal") as {
      startListeningIfSignal(name: string): void;
    };
    for (const signal of SIGNALS) {
      internal.startListeningIfSignal(signal);
      process.on(signal, listener);
    }
  } catch {
    // The main thread also listens.
  }
}

/** Ends the process, unless the main thread terminates this thread first, which it does as soon as it is free. */
export function exitIfBlocked(): void {
  setTimeout(() => {
    // Does not depend on the inspector, which cannot interrupt native code and can be missing.
    setTimeout(() => process.kill(process.pid, "SIGKILL"), 3 * EXIT_MILLIS);
    exitInMainThread().catch(() => undefined);
  }, EXIT_MILLIS);
}

/** Here, process.exit would end only this thread. The inspector interrupts running JavaScript, and opens no port. */
async function exitInMainThread(): Promise<void> {
  writeSync(2, "The process ends, although a task blocks its event loop\n");
  const session = new (await import("node:inspector")).Session();
  session.connectToMainThread();
  session.post("Runtime.evaluate", { expression: "process.exit()" });
}
