package io.distric.api;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields;
import java.util.List;
import java.util.stream.Stream;

/**
 * A missing value that the condition of a step has read, or a value of the wrong type.
 *
 * @param step id of the step, without the place of its element or round
 * @param isMissing whether a value was missing or null; otherwise it had the wrong type
 * @param message names the expression and the types, but no values
 */
public record ConditionFault(String step, boolean isMissing, String message) {

  /** Maximum number of different faults that an instance keeps. */
  public static final int KEPT_MAX = 20;

  private static final long OVERHEAD = 100;

  /** Returns the name of its kind in the API and in metrics. */
  public String kind() {
    return isMissing ? "missing_value" : "wrong_type";
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return OVERHEAD + step.length() + message.length();
  }

  /** Returns the first different faults of two lists. */
  public static List<ConditionFault> joined(List<ConditionFault> kept, List<ConditionFault> more) {
    return Stream.concat(kept.stream(), more.stream()).distinct().limit(KEPT_MAX).toList();
  }

  /** Returns the faults in the record of an instance. */
  public static List<ConditionFault> of(InstanceRecord instance) {
    byte[] stored = instance.fields().bytes(TaggedFields.Field.CONDITION_FAULTS);
    return stored == null ? List.of() : read(new WireReader(stored));
  }

  /** Adds faults to the fields of a record. */
  public static TaggedFields addTo(TaggedFields fields, List<ConditionFault> faults) {
    if (faults.isEmpty()) {
      return fields;
    }
    WireWriter out = new WireWriter(128);
    write(out, faults);
    return fields.withBytes(TaggedFields.Field.CONDITION_FAULTS, out.toByteArray());
  }

  public static void write(WireWriter out, List<ConditionFault> faults) {
    out.varint(faults.size());
    for (ConditionFault fault : faults) {
      out.text(fault.step);
      out.flag(fault.isMissing);
      out.text(fault.message);
    }
  }

  public static List<ConditionFault> read(WireReader in) {
    return List.copyOf(in.list(3, () -> new ConditionFault(in.text(), in.flag(), in.text())));
  }
}
