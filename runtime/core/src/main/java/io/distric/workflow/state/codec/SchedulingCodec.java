package io.distric.workflow.state.codec;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.ast.Locality;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.SuspectTurn;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes the {@link Scheduling} of a task. */
final class SchedulingCodec {
  private SchedulingCodec() {}

  static void write(WireWriter out, Scheduling values) {
    Locality locality = values.locality();
    out.flag(locality != null);
    if (locality != null) {
      out.flag(locality.required());
      out.varint(locality.labels().size());
      locality
          .labels()
          .forEach(
              (name, value) -> {
                out.text(name);
                out.text(value);
              });
    }
    out.varint(values.startMillis());
    out.signed(values.key());
    out.varint(values.max());
    out.signed(values.share());
    SuspectTurn turn = values.turn();
    out.flag(turn != null);
    if (turn != null) {
      out.signed(turn.group());
      out.signed(turn.team());
      out.varint(turn.watchMillis());

      out.varint(turn.singleLosses());
    }
    out.signed(values.due());
  }

  static Scheduling read(WireReader in) {
    return new Scheduling(
        in.flag() ? new Locality(in.flag(), labels(in)) : null,
        in.varint(),
        in.signed(),
        count(in),
        in.signed(),
        in.flag() ? new SuspectTurn(in.signed(), in.signed(), in.varint(), count(in)) : null,
        in.signed());
  }

  private static Map<String, String> labels(WireReader in) {
    Map<String, String> labels = new TreeMap<>();
    for (int left = count(in); left > 0; left--) {
      labels.put(in.text(), in.text());
    }
    return labels;
  }

  private static int count(WireReader in) {
    return in.varintIn(0, Integer.MAX_VALUE);
  }
}
