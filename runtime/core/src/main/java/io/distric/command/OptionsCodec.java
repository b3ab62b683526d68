package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.ast.Options;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Reads and writes {@link Options} in the binary form of log entries and snapshots. */
public final class OptionsCodec {

  private static final int PER_MILLE = 1000;

  private OptionsCodec() {}

  public static void write(WireWriter out, Options options) {
    writeOptional(out, options.timeout(), ExprCodec::writeDuration);
    writeOptional(out, options.retry(), OptionsCodec::writeRetry);
    out.varint(options.priority().map(priority -> priority + 1).orElse(0));
    writeOptional(out, options.deadline(), ExprCodec::writeDuration);
    writeOptional(out, options.affinity(), ExprCodec::write);
    writeOptional(out, options.idempotencyKey(), ExprCodec::write);
    ExprCodec.writeEntries(out, options.more());
  }

  public static Options read(WireReader in) {
    return new Options(
        readOptional(in, ExprCodec::readDuration),
        readOptional(in, OptionsCodec::readRetry),
        readPriority(in),
        readOptional(in, ExprCodec::readDuration),
        readOptional(in, it -> ExprCodec.read(it, 0)),
        readOptional(in, it -> ExprCodec.read(it, 0)),
        ExprCodec.readEntries(in, 0));
  }

  private static void writeRetry(WireWriter out, Options.Retry retry) {
    out.varint(retry.attempts());
    ExprCodec.writeDuration(out, retry.backoff().first());
    ExprCodec.writeDuration(out, retry.backoff().max());
    out.varint(retry.backoff().factorPercent());
    out.varint(retry.jitter());
    out.varint(retry.on().size());
    retry.on().forEach(out::text);
  }

  private static Options.Retry readRetry(WireReader in) {
    int attempts = in.varintIn(1, Integer.MAX_VALUE);
    Options.Backoff backoff =
        new Options.Backoff(
            ExprCodec.readDuration(in),
            ExprCodec.readDuration(in),
            in.varintIn(0, Integer.MAX_VALUE));
    int jitter = in.varintIn(0, PER_MILLE);
    return new Options.Retry(attempts, backoff, jitter, in.list(1, in::text));
  }

  private static Optional<Integer> readPriority(WireReader in) {
    int priority = in.varintIn(0, Integer.MAX_VALUE);
    return priority == 0 ? Optional.empty() : Optional.of(priority - 1);
  }

  private static <T> void writeOptional(
      WireWriter out, Optional<T> value, BiConsumer<WireWriter, T> writer) {
    out.flag(value.isPresent());
    value.ifPresent(present -> writer.accept(out, present));
  }

  private static <T> Optional<T> readOptional(WireReader in, Function<WireReader, T> reader) {
    return in.flag() ? Optional.of(reader.apply(in)) : Optional.empty();
  }
}
