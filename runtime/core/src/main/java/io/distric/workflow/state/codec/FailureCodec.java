package io.distric.workflow.state.codec;

import io.distric.api.Event;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads and writes an optional failure in a snapshot. The caller chooses the form of its code. */
final class FailureCodec {

  private static final int NONE = 0;
  private static final int PLAIN = 1;

  /** Failures have details only at an engine level whose releases read this form. */
  private static final int DETAILED = 2;

  private FailureCodec() {}

  static void write(WireWriter out, Event.@Nullable Failure failure, Consumer<String> code) {
    if (failure == null) {
      out.u8(NONE);
      return;
    }
    boolean detailed = !failure.details().isEmpty();
    out.u8(detailed ? DETAILED : PLAIN);
    code.accept(failure.code());
    out.text(failure.message());
    if (detailed) {
      out.text(failure.details());
    }
  }

  static Event.@Nullable Failure read(WireReader in, Supplier<String> code) {
    int form = in.u8();
    return switch (form) {
      case NONE -> null;
      case PLAIN -> new Event.Failure(code.get(), in.text());
      case DETAILED -> new Event.Failure(code.get(), in.text(), in.text());
      default -> throw in.damaged("expected 0, 1 or 2, but found " + form);
    };
  }
}
