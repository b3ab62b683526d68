package io.distric.api.ends;

import io.distric.codec.JsonText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Separates the cause of a failure from the sentences that the engine has appended to its message.
 * A stored failure has only one text, also that of an older release, so no phrase here may change.
 *
 * @param cause the whole message if the engine has appended nothing
 * @param notes what the engine has done or left undone
 * @param advice what an operator can do, the most specific first
 */
public record ErrorParts(String cause, List<String> notes, List<Advice> advice) {

  /** The ways to repair a dead letter. */
  public enum Advice {
    /** A task was refused, but an earlier attempt may have had its effect. */
    ASK_RECEIVER(
        "Ask the receiver: if it has, use 'distric instance retry --complete', and else a plain"
            + " retry"),
    /** The undos have stopped at a point of no return. */
    RETRY_OR_UNDO(
        "go on with 'distric instance retry', or undo the rest with 'distric instance undo'");

    private final String text;

    Advice(String text) {
      this.text = text;
    }

    /** Returns the sentence with which the message ends. */
    public String text() {
      return text;
    }
  }

  private static final String SEPARATOR = "; ";

  /** Each of several nested workflows can add a note. */
  private static final int NOTES_MAX = 100;

  /** The reasons for a point of no return. */
  private static final String POINT =
      String.join(
          "|",
          "a commit was passed",
          "a loop with keep_going has failed",
          "'NAME' has got its signal",
          "'NAME' has no undo, and (?:has|may have) had its effect",
          "'NAME' was refused, but an earlier attempt may have had its effect");

  /** Only names vary, so that a partner cannot add a sentence of its own to a note. */
  private static final Pattern NOTE =
      Pattern.compile(
          String.join(
                  "|",
                  "the undos of 'NAME' stop at the point of no return: (?:" + POINT + ")",
                  "'on refusal' has not run, because an earlier attempt may have had its effect",
                  "tasks of 'NAME' were undone, and other tasks were not",
                  "these tasks were not undone: [^\\s,\"]++(?:, [^\\s,\"]++)*+",
                  "it may have changed rows, so it starts again only with the option retry or"
                      + " read_only",
                  "it does not start again, because it has the option at_most_once")
              .replace("NAME", "[^']++"));

  public ErrorParts {
    notes = List.copyOf(notes);
    advice = List.copyOf(advice);
  }

  /** Splits a message. The engine only appends, so this reads it from its end. */
  public static ErrorParts of(String message) {
    if (!message.contains(SEPARATOR)) {
      return new ErrorParts(message, List.of(), List.of());
    }
    Deque<String> notes = new ArrayDeque<>();
    List<Advice> advice = new ArrayList<>();
    Matcher note = NOTE.matcher(message);
    int end = message.length();
    while (notes.size() < NOTES_MAX) {
      int noteEnd = end;
      Advice found = null;
      for (Advice each : Advice.values()) {
        // The advice follows its note after two characters, such as the separator.
        int start = end - each.text.length();
        if (start > SEPARATOR.length() && message.startsWith(each.text, start)) {
          found = each;
          noteEnd = start - SEPARATOR.length();
        }
      }
      int at = message.lastIndexOf(SEPARATOR, noteEnd - SEPARATOR.length());
      if (at < 0 || !note.region(at + SEPARATOR.length(), noteEnd).matches()) {
        break;
      }
      notes.addFirst(note.group());
      if (found != null) {
        advice.addFirst(found);
      }
      end = at;
    }
    return new ErrorParts(message.substring(0, end), List.copyOf(notes), advice);
  }

  /** Returns the cause and the notes. */
  public String withoutAdvice() {
    return notes.isEmpty() ? cause : cause + SEPARATOR + String.join(SEPARATOR, notes);
  }

  /** Adds the parts to the open object of an error, unless the message is only its cause. */
  public void writeTo(JsonText out) {
    if (notes.isEmpty()) {
      return;
    }
    out.name("cause").text(cause).name("note").text(String.join(SEPARATOR, notes));
    if (!advice.isEmpty()) {
      out.name("advice").text(advice.getFirst().text);
      out.name("advice_kind").text(advice.getFirst().name().toLowerCase(Locale.ROOT));
    }
  }
}
