package io.distric.worker;

/**
 * The settings of a task type. Begin with {@link #NONE}.
 *
 * @param slots maximum number of its tasks that run at the same time; 0: the slots of the worker
 * @param summary what the task does, for editors
 */
public record TaskOptions(int slots, String summary) {

  /** The default settings. */
  public static final TaskOptions NONE = new TaskOptions(0, "");

  /** Checks the settings. */
  public TaskOptions {
    if (slots < 0) {
      throw new IllegalArgumentException("the number of slots is negative: " + slots);
    }
  }

  /** Returns a copy with another number of slots. */
  public TaskOptions slots(int number) {
    return new TaskOptions(number, summary);
  }

  /** Returns a copy with another summary. */
  public TaskOptions summary(String text) {
    return new TaskOptions(slots, text);
  }
}
