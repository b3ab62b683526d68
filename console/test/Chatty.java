import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import java.util.Map;

/** A task for the tests of the console. It writes log lines, and fails in its first attempt. */
public final class Chatty implements TaskPlugin {

  @Override
  public String name() {
    return "acme.chatty";
  }

  @Override
  public TaskOutcome execute(TaskContext context) {
    if (context.attempt() == 1) {
      context.log().warn("the bank answers <b>busy</b>");
      return TaskOutcome.failed("busy", "the bank is busy");
    }
    context.log().info("the bank has accepted the payment");
    return TaskOutcome.completed(Map.of("paid", true));
  }
}
