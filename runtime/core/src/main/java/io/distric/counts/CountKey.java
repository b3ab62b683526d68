package io.distric.counts;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.ErrorKind;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names one series of counts. Components that do not apply are empty.
 *
 * @param name id of the rule or workflow; empty for the sum of the series beyond a limit
 * @param status {@code matched}, or the status of the instances
 * @param step for failures the failed step; for ends the reason of an accident, as a text
 */
public record CountKey(
    String name, String status, String step, String errorCode, String errorKind) {

  /** Tasks choose their codes. One that is no plain name can contain data, and is left out. */
  private static final Pattern PLAIN_CODE = Pattern.compile("(?!(?:\\D*+\\d){6})[\\w.-]{1,64}");

  private static final int COMPONENTS = 5;

  /** Returns the key for all causes. */
  public static CountKey of(String name, String status) {
    return new CountKey(name, status, "", "", "");
  }

  /** The accident of a child has no reason here, because its parent decides what follows. */
  static CountKey ofEnd(InstanceRecord instance) {
    EndReason reason = instance.parent() == null ? EndReason.of(instance.fields()) : null;
    String accident = reason != null && reason.kind().isAccident() ? reason.toText() : "";
    return new CountKey(instance.workflow(), instance.status().word(), accident, "", "");
  }

  static CountKey ofFailure(InstanceRecord instance, String step, Event.@Nullable Failure cause) {
    Event.Failure error = Objects.requireNonNullElse(cause, new Event.Failure("", ""));
    String code = PLAIN_CODE.matcher(error.code()).matches() ? error.code() : "";
    return new CountKey(
        instance.workflow(), instance.status().word(), step, code, ErrorKind.of(error.message()));
  }

  /** Returns the key for all kinds of messages. */
  public CountKey withoutKind() {
    return new CountKey(name, status, step, errorCode, "");
  }

  CountKey beyondLimit() {
    return of("", status);
  }

  void write(WireWriter out) {
    List.of(name, status, step, errorCode, errorKind).forEach(out::text);
  }

  static void skip(WireReader in) {
    for (int i = 0; i < COMPONENTS; i++) {
      in.skipBytes();
    }
  }

  static CountKey read(WireReader in) {
    return new CountKey(in.text(), in.text(), in.text(), in.text(), in.text());
  }
}
