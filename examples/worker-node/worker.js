// Runs the task type text.reverse until SIGTERM or Ctrl-C.
import { TaskError, Worker } from "distric";

const worker = new Worker();

worker.task("text.reverse", { text: "string" }, ({ text }, { log }) => {
  if (text === "") throw new TaskError("empty_text", "the text is empty");
  log.info("reversing %d characters", text.length);
  return { text: Array.from(text).reverse().join("") };
});

await worker.run();
