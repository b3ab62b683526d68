package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * An error, warning or hint about a rule or workflow.
 *
 * @param json the object as the node sent it
 */
public record Diagnostic(JsonMap json) implements View {

  /** The code, such as {@code R204}. */
  public String code() {
    return json.text("code");
  }

  /** {@code error}, {@code warning} or {@code hint}. */
  public String severity() {
    return json.text("severity");
  }

  public String message() {
    return json.text("message");
  }

  public String file() {
    return json.text("file");
  }

  public long line() {
    return json.number("line");
  }

  public long column() {
    return json.number("column");
  }

  /** How to correct it; can be empty. */
  public String hint() {
    return json.text("hint");
  }
}
