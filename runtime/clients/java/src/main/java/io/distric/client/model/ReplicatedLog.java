package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * A replicated log, as one coordinator sees it.
 *
 * @param json the object as the node sent it
 */
public record ReplicatedLog(JsonMap json) implements View {

  public String id() {
    return json.text("id");
  }

  /** The leading coordinator; empty during an election. */
  public Optional<String> leader() {
    return json.findText("leader");
  }

  public long term() {
    return json.number("term");
  }

  public long commit() {
    return json.number("commit");
  }

  public long applied() {
    return json.number("applied");
  }

  public List<String> members() {
    return json.texts("members");
  }

  /** The reason for which the log is stopped. */
  public String detail() {
    return json.text("detail");
  }

  /** Whether the log runs on the coordinator. */
  public boolean isRunning() {
    return !json.containsKey("running") || json.flag("running");
  }
}
