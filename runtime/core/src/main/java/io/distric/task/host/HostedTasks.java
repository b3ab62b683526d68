package io.distric.task.host;

import java.io.IOException;
import java.util.List;

/** The tasks of a file that a {@link TaskHost} runs. */
public interface HostedTasks {

  /** Loads the file. Called on the thread that also runs the tasks. */
  interface Loader {

    /**
     * Loads the file.
     *
     * @throws IOException if it has no usable tasks; the message is for the operator
     */
    HostedTasks load() throws IOException;
  }

  /** Returns the task types. */
  List<String> types() throws IOException;

  /** Answers a request, such as an attempt. The task writes its log lines to {@code log}. */
  TaskReply call(TaskCall call, CallReplies log);

  /** Asks the running task to end, before its thread is interrupted. Any thread. */
  void stop();
}
