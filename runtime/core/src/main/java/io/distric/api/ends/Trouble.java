package io.distric.api.ends;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import java.util.List;
import java.util.Locale;

/**
 * Something that the end of an instance leaves wrong, and that makes it a dead letter. Immutable.
 *
 * @param step the place of the step, such as {@code each[3].charge}
 * @param text one sentence for the operator, without its full stop
 */
public record Trouble(Kind kind, String step, String text) {

  /** Maximum number of troubles that an instance lists. */
  public static final int LISTED_MAX = 100;

  /** The kinds of troubles. Their names are stored. */
  public enum Kind {
    /** A task may have had its effect, and no undo has settled this. */
    DOUBT,
    /** An undo has failed. */
    FAILED_UNDO,
    /** A step in {@code on failure} has failed. */
    FAILED_HANDLER,
    /** A point of no return prevents an undo. */
    PREVENTED_UNDO,
    /** An effect remains that may not stay. */
    EFFECT_REMAINS,
    /** The workflow has failed behind a {@code commit}, or has asked for an operator. */
    ESCALATED;

    /** Returns the name in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the troubles in the fields of the record of a failed instance. */
  public static List<Trouble> of(TaggedFields fields) {
    byte[] stored = fields.bytes(Field.TROUBLES);
    if (stored == null) {
      return List.of();
    }
    WireReader in = new WireReader(stored);
    return in.list(3, () -> new Trouble(Kind.valueOf(in.text()), in.text(), in.text()));
  }

  /** Returns fields with some troubles. */
  public static TaggedFields addTo(TaggedFields fields, List<Trouble> troubles) {
    if (troubles.isEmpty()) {
      return fields;
    }
    WireWriter out = new WireWriter(128);
    out.varint(troubles.size());
    for (Trouble trouble : troubles) {
      out.text(trouble.kind.name());
      out.text(trouble.step);
      out.text(trouble.text);
    }
    return fields.withBytes(Field.TROUBLES, out.toByteArray());
  }
}
