package io.distric.protocol;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How often a rule has matched.
 *
 * @param lastMatch milliseconds since the epoch; 0 without a match
 * @param examples the latest messages that it has matched as a shadow rule, the newest first
 */
public record RuleUse(long matches, long lastMatch, List<Example> examples) {

  public static final RuleUse NONE = new RuleUse(0, 0, List.of());
  public static final int EXAMPLES_MAX = 5;

  /**
   * A message that a shadow rule has matched.
   *
   * @param message JSON with the changes of the rules; null if it is not kept
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Example(String messageId, long time, byte @Nullable [] message) {}

  /**
   * The question to a coordinator. Its answer is one {@link RuleUse} for each rule.
   *
   * @param examples whether the answer has examples
   */
  public record Query(List<String> rules, boolean examples) {

    public byte[] toBytes() {
      WireWriter out = new WireWriter(256);
      out.varint(rules.size());
      rules.forEach(out::text);
      out.flag(examples);
      return out.toByteArray();
    }

    public static Query of(byte[] bytes) {
      WireReader in = new WireReader(bytes);
      return new Query(in.list(1, in::text), in.flag());
    }
  }

  /** Adds the matches at another coordinator. */
  public RuleUse plus(RuleUse other) {
    return new RuleUse(
        matches + other.matches,
        Math.max(lastMatch, other.lastMatch),
        Stream.concat(examples.stream(), other.examples.stream())
            .sorted(Comparator.comparingLong(Example::time).reversed())
            .limit(EXAMPLES_MAX)
            .toList());
  }

  public static byte[] toBytes(List<RuleUse> uses) {
    WireWriter out = new WireWriter(256);
    out.varint(uses.size());
    for (RuleUse use : uses) {
      out.varint(use.matches);
      out.signed(use.lastMatch);
      out.varint(use.examples.size());
      for (Example example : use.examples) {
        out.text(example.messageId);
        out.signed(example.time);
        out.bytesOrNull(example.message);
      }
    }
    return out.toByteArray();
  }

  public static List<RuleUse> listOf(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    return in.list(3, () -> new RuleUse(in.varint(), in.signed(), examples(in)));
  }

  private static List<Example> examples(WireReader in) {
    return in.list(3, () -> new Example(in.text(), in.signed(), in.bytesOrNull()));
  }
}
