package io.distric.workflow.state.codec;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.ast.Locality;
import io.distric.workflow.state.steps.Patience;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.SuspectTurn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes the {@link Scheduling} of a task. */
final class SchedulingCodec {
  private static final int TURN = 1;
  private static final int STOPS = 2;
  private static final int PARTNER = 4;
  private static final int PATIENCE = 8;

  private SchedulingCodec() {}

  static void write(WireWriter out, Scheduling values) {
    Locality locality = values.locality();
    out.flag(locality != null);
    if (locality != null) {
      write(out, locality);
    }
    out.varint(values.startMillis());
    out.signed(values.key());
    out.varint(values.max());
    out.signed(values.share());
    SuspectTurn turn = values.turn();
    out.u8(
        (turn == null ? 0 : TURN)
            + (values.stops().isEmpty() ? 0 : STOPS)
            + (values.partner().isEmpty() ? 0 : PARTNER)
            + (values.patience().answers() == 0 ? 0 : PATIENCE));
    if (turn != null) {
      out.signed(turn.group());
      out.signed(turn.team());
      out.varint(turn.watchMillis());

      out.varint(turn.singleLosses());
    }
    out.signed(values.due());
    if (!values.stops().isEmpty()) {
      out.varint(values.stops().size());
      values.stops().forEach(out::signed);
    }
    if (!values.partner().isEmpty()) {
      out.text(values.partner());
    }
    if (values.patience().answers() > 0) {
      out.varint(values.patience().answers());
      out.varint(values.patience().waitedMillis());
    }
  }

  static void write(WireWriter out, Locality locality) {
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

  static Scheduling read(WireReader in) {
    Scheduling values =
        new Scheduling(
            in.flag() ? readLocality(in) : null,
            in.varint(),
            in.signed(),
            count(in),
            in.signed(),
            null,
            0,
            List.of(),
            "",
            Patience.UNUSED);
    int flags = in.varintIn(0, TURN + STOPS + PARTNER + PATIENCE);
    return values
        .with(
            (flags & TURN) == 0
                ? null
                : new SuspectTurn(in.signed(), in.signed(), in.varint(), count(in)))
        .dueAt(in.signed())
        .withStops((flags & STOPS) == 0 ? List.of() : in.list(1, in::signed))
        .withPartner((flags & PARTNER) == 0 ? "" : in.text())
        .withPatience(
            (flags & PATIENCE) == 0 ? Patience.UNUSED : new Patience(count(in), in.varint()));
  }

  static Locality readLocality(WireReader in) {
    return new Locality(in.flag(), labels(in));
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
