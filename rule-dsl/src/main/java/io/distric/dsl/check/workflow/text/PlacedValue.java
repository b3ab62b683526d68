package io.distric.dsl.check.workflow.text;

import io.distric.dsl.text.Place;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.text.TextPart;
import java.util.ArrayList;
import java.util.List;

/** A value without {@code raw}, with a place that it can have in its text. */
public record PlacedValue(TextPart.Inserted value, Place place) {

  /** Each choice inside a tag or a host doubles the number of open texts. */
  private static final int OPEN_MAX = 32;

  /** Returns the values in a text, except for those that are the whole text. */
  public static List<PlacedValue> in(TextPart text, TextFormat format) {
    List<PlacedValue> found = new ArrayList<>();
    for (TextPart choice : text.choices()) {
      if (choice instanceof TextPart.Sequence(var parts) && parts.size() == 1) {
        found.addAll(in(parts.getFirst(), format));
      } else if (!(choice instanceof TextPart.Inserted)) {
        var _ = follow(choice, format, List.of(""), found);
      }
    }
    return found;
  }

  /** Returns the texts that can be {@linkplain TextFormat#open open} behind a part. */
  private static List<String> follow(
      TextPart part, TextFormat format, List<String> before, List<PlacedValue> found) {
    List<String> after = new ArrayList<>();
    switch (part) {
      case TextPart.Written(_, var sample) -> before.forEach(it -> after.add(it + sample));
      case TextPart.Inserted value -> {
        for (String open : before) {
          if (value.mark() != TextPart.Mark.RAW) {
            found.add(new PlacedValue(value, format.place(open)));
          }
          after.add(open + TextFormat.VALUE);
        }
      }
      case TextPart.Sequence(var parts) -> {
        List<String> open = before;
        for (TextPart next : parts) {
          open = follow(next, format, open, found);
        }
        after.addAll(open);
      }
      case TextPart.Choice _ ->
          part.choices().forEach(it -> after.addAll(follow(it, format, before, found)));
      case TextPart.Joined(_, _, var each, var separator) -> {
        after.addAll(follow(each, format, before, found));
        after.addAll(follow(each, format, follow(separator, format, after, found), found));
      }
    }
    return after.stream().map(format::open).distinct().limit(OPEN_MAX).toList();
  }
}
