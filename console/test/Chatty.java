import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import java.util.Map;

/** A task for the console's tests. It logs lines, and fails its first attempt or never ends. */
public final class Chatty implements TaskPlugin {

  @Override
  public String name() {
    return "acme.chatty";
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    for (int round = 1; context.input().containsKey("endless"); round++) {
      context.log().info("round " + round);
      Thread.sleep(200);
    }
    if (context.attempt() == 1) {
      context.log().warn("the bank answers <b>busy</b>");
      return TaskOutcome.failed("busy", "the bank is busy");
    }
    context.log().info("the bank has accepted the payment");
    return TaskOutcome.completed(Map.of("paid", true));
  }
}
