package io.distric.replica.correction;

import io.distric.replica.Fault;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/** A log in a running Ratis server, as the corrections see it. Thread-safe. */
public interface RunningLog {

  String name();

  /** Returns the group in the Ratis server, or null if it did not open. */
  RaftServer.@Nullable Division division();

  Machine machine();

  /** The state machine of the log. {@code notifyLogFailed} stops the log. */
  interface Machine extends StateMachine.EventApi {

    TermCopy term();

    LogWriterThread data();

    CommitNotice commitNotice();

    /** The reason why the log has stopped, or null. */
    @Nullable Fault fault();
  }
}
