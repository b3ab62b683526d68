package io.distric.command;

import io.distric.codec.Repeated;
import io.distric.codec.WireWriter;
import io.distric.command.Entry.AttemptProgress;
import io.distric.dsl.ast.Options;
import java.util.List;
import java.util.UUID;

/**
 * Writes the commands of a log entry. Repeated texts, options and fields are written only once.
 *
 * <p>In format 2, each command, run and reservation ends with its {@link TaggedFields}. Format 1
 * has no such fields.
 */
final class CommandWriter {

  // The numbers are part of the format. Gaps between them have no meaning.
  static final int ACCEPT = 1;
  static final int COMPLETE = 2;
  static final int FAIL = 3;
  static final int RELEASE = 4;
  static final int LOSE = 5;
  static final int ADVANCE = 6;
  static final int CANCEL = 7;
  static final int CONFIGURE = 8;
  static final int RAISE_LEVEL = 9;
  static final int ACCEPT_CHANGED = 10;
  static final int FAIL_EXACTLY = 11;
  static final int FAIL_RETRY_AFTER = 12;

  /** Only in format 2. */
  static final int CANCEL_NOW = 13;

  /** This command and those below need engine level 5, see {@link Command.RaiseLevel}. */
  static final int SIGNAL = 14;

  static final int RETRY = 15;

  /** Followed by true and an instance, or by false and a number of bytes. */
  static final int DISCARD = 16;

  static final int MOVE = 19;

  static final int LIMIT_TASKS = 23;
  static final int PAUSE = 170;
  static final int RESUME = 171;
  static final int LIMIT_CONNECTION = 172;

  static final int SET_VALUE = 30;

  static final int ADVANCE_SOURCE = 20;
  static final int FORGET_LOGS = 220;
  static final int ERASE = 240;
  static final int FORGET_ERASED = 241;
  static final int CONFIRM_END = 40;
  static final int KEEP_LOG = 41;
  static final int DELIVER = 80;
  static final int KEEP_INPUT = 81;
  static final int RESUME_DETACHED = 92;

  private final WireWriter out;
  private final Repeated<String> words = new Repeated<>();
  private final Repeated<Options> options = new Repeated<>();
  private final Repeated<TaggedFields> fields = new Repeated<>();
  private boolean hasFields;

  /** Sizes of the tables of repeated values, to remove a command that makes the entry too large. */
  record Mark(int words, int options, int fields) {}

  CommandWriter(WireWriter out) {
    this.out = out;
  }

  /** Starts an entry. */
  void begin(int format) {
    hasFields = format >= EntryCodec.FORMAT_2;
    reset(new Mark(0, 0, 0));
  }

  Mark mark() {
    return new Mark(words.size(), options.size(), fields.size());
  }

  void reset(Mark mark) {
    words.truncate(mark.words);
    options.truncate(mark.options);
    fields.truncate(mark.fields);
  }

  void write(Command command) {
    writeContent(command);
    fields(fieldsOf(command));
  }

  private static TaggedFields fieldsOf(Command command) {
    if (command instanceof Command.LoseWorkers lose) {
      return lease(lose.leaseMillis());
    }
    if (command instanceof Command.ReleaseTask(_, _, AttemptProgress progress)
        && progress != AttemptProgress.REFUSED) {
      return TaggedFields.NONE.with(TaggedFields.Field.PROGRESS, progress.name());
    }
    if (command instanceof Command.FailTask fail) {
      boolean reported = fail.delivery() != Entry.Delivery.UNREPORTED;
      return logOf(fail)
          .with(TaggedFields.Field.ERROR_DETAILS, fail.details().isEmpty() ? null : fail.details())
          .with(TaggedFields.Field.DELIVERY, reported ? fail.delivery().name() : null);
    }
    if (command instanceof Command.EndAttempt report) {
      return logOf(report);
    }
    if (command instanceof Command.SendSignal signal) {
      long arrival = signal.firstArrival();
      return TaggedFields.NONE
          .with(TaggedFields.Field.SIGNAL_KEY, signal.key())
          .with(TaggedFields.Field.SIGNAL_STEP, signal.step())
          .with(TaggedFields.Field.SIGNAL_DROP, signal.drop() ? "" : null)
          .with(TaggedFields.Field.ROLES, SenderRoles.toText(signal.roles()))
          .with(TaggedFields.Field.BUSINESS_KEY, signal.businessKey())
          .with(TaggedFields.Field.FIRST_ARRIVAL, arrival == 0 ? null : Long.toString(arrival))
          .with(TaggedFields.Field.AFTER_RESTART, signal.afterRestart() ? "" : null);
    }
    if (command instanceof Command.CancelInstance cancel) {
      return cancel.requester().fields();
    }
    if (command instanceof Command.RetryInstance retry) {
      return retry
          .requester()
          .fields()
          .with(fieldsOf(retry.way()))
          .with(TaggedFields.Field.UNRECORDED_ACCEPTED, retry.acceptsUnrecorded() ? "" : null);
    }
    if (command instanceof Command.MoveInstance move) {
      return move.requester().fields().with(move.options().fields());
    }
    return command instanceof Command.AcceptMessage accept ? accept.fields() : TaggedFields.NONE;
  }

  private static TaggedFields fieldsOf(Retry way) {
    return switch (way) {
      case Retry.Continue _, Retry.From _ -> TaggedFields.NONE;
      case Retry.Repair repair ->
          TaggedFields.NONE
              .with(TaggedFields.Field.REPAIRED_STEP, repair.step())
              .with(TaggedFields.Field.SUPPLIED_RESULT, repair.result());
      case Retry.UndoOnly(boolean restarts) ->
          TaggedFields.NONE.with(TaggedFields.Field.UNDO, restarts ? "" : Retry.UndoOnly.FINAL);
    };
  }

  private static TaggedFields logOf(Command.EndAttempt report) {
    return report.log().isEmpty()
        ? TaggedFields.NONE
        : TaggedFields.NONE.withBytes(TaggedFields.Field.LOG, report.log().toByteArray());
  }

  private static TaggedFields lease(long millis) {
    return TaggedFields.NONE.with(TaggedFields.Field.LEASE, Long.toString(millis));
  }

  private void writeContent(Command command) {
    switch (command) {
      case Command.AcceptMessage accept -> writeAccept(accept);
      case Command.CompleteTask complete -> writeComplete(complete);
      case Command.FailTask fail -> writeFail(fail);
      case Command.ReleaseTask it -> writeAttempt(RELEASE, it.task(), it.attempt());
      case Command.ConfirmEnd it -> writeAttempt(CONFIRM_END, it.task(), it.attempt());
      case Command.KeepLog it -> writeAttempt(KEEP_LOG, it.task(), it.attempt());
      case Command.LoseWorkers lose -> {
        out.u8(LOSE);
        writeWords(lose.sessions());
      }
      case Command.Advance() -> out.u8(ADVANCE);
      case Command.CancelInstance cancel -> writeCancel(cancel);
      case Command.SendSignal signal -> writeSignal(signal);
      case Command.RetryInstance retry -> {
        out.u8(RETRY);
        out.uuid(retry.instance());
        out.textOrNull(retry.way() instanceof Retry.From(String step) ? step : null);
      }
      case Command.MoveInstance move -> {
        out.u8(MOVE);
        out.uuid(move.instance());
        out.varint(move.version());
        definitions(move.definitions());
      }
      case Command.DiscardDeadLetter(UUID instance) -> writeDiscard(instance);
      case Command.DeliverDeadLetter(UUID id) -> writeDeliver(id);
      case Command.ResumeDetached resume -> writeDetached(resume);
      case Command.KeepInput keep -> writeInput(keep);
      case Command.LimitDeadLetters(long bytesMax) -> {
        out.u8(DISCARD);
        out.flag(false);
        out.varint(bytesMax);
      }
      case Command.LimitTasks it -> writeLimit(LIMIT_TASKS, it.type(), it.limit(), it.partitions());
      case Command.LimitConnection it ->
          writeLimit(LIMIT_CONNECTION, it.connection(), it.limit(), it.partitions());
      case Command.Erase erase -> writeErase(erase);
      case Command.ForgetErased forget -> writeForget(forget);
      case Command.ForgetLogs forget -> writeForget(forget);
      case Command.PauseWork pause -> writePause(pause);
      case Command.ResumeWork resume -> writeResume(resume);
      case Command.SetValue set -> writeSet(set);
      case Command.AdvanceSource advance -> writeAdvance(advance);
      case Command.Configure(EngineLimits limits) -> {
        out.u8(CONFIGURE);
        limits.writeTo(out);
      }
      case Command.RaiseLevel(int level) -> {
        out.u8(RAISE_LEVEL);
        out.varint(level);
      }
    }
  }

  private void writeDiscard(UUID id) {
    out.u8(DISCARD);
    out.flag(true);
    out.uuid(id);
  }

  private void writeDeliver(UUID id) {
    out.u8(DELIVER);
    out.uuid(id);
  }

  private void writeDetached(Command.ResumeDetached resume) {
    out.u8(RESUME_DETACHED);
    out.uuid(resume.instance());
    out.varint(resume.ordinal());
    out.i64(resume.key());
    word(resume.mark());
  }

  private void writeInput(Command.KeepInput keep) {
    out.u8(KEEP_INPUT);
    keep.input().writeTo(out);
    out.flag(keep.isAdmitted());
  }

  private void writeAttempt(int tag, UUID task, int attempt) {
    out.u8(tag);
    out.uuid(task);
    out.varint(attempt);
  }

  void reservations(List<Entry.SlotReservation> reservations) {
    out.varint(reservations.size());
    for (Entry.SlotReservation reservation : reservations) {
      word(reservation.worker());
      word(reservation.session());
      writeWords(reservation.types());
      out.varint(reservation.slots());
      long millis = reservation.leaseMillis();
      fields(reservation.offer().addTo(millis == 0 ? TaggedFields.NONE : lease(millis)));
    }
  }

  void definitions(List<Entry.Definition> definitions) {
    out.varint(definitions.size());
    for (Entry.Definition definition : definitions) {
      word(definition.workflow());
      out.varint(definition.version());
      out.bytes(definition.source());
    }
  }

  private void writeLimit(int tag, String name, TaskLimit limit, int partitions) {
    out.u8(tag);
    word(name);
    limit.writeTo(out);
    out.varint(partitions);
  }

  private void writeSignal(Command.SendSignal signal) {
    out.u8(SIGNAL);
    out.uuid(signal.instance());
    word(signal.name());
    out.bytes(signal.payload());
    word(signal.sender());
  }

  private void writeErase(Command.Erase erase) {
    out.u8(ERASE);
    erase.erasure().writeTo(out);
    out.varint(erase.targets().size());
    erase.targets().forEach(target -> target.writeTo(out));
  }

  private void writeForget(Command.ForgetLogs forget) {
    out.u8(FORGET_LOGS);
    out.varint(forget.instances().size());
    forget.instances().forEach(out::uuid);
  }

  private void writeForget(Command.ForgetErased forget) {
    out.u8(FORGET_ERASED);
    out.text(forget.erasure());
  }

  private void writePause(Command.PauseWork pause) {
    out.u8(PAUSE);
    pause.target().writeTo(out);
    word(pause.reason());
    word(pause.who());
  }

  private void writeResume(Command.ResumeWork resume) {
    out.u8(RESUME);
    resume.target().writeTo(out);
  }

  private void writeAccept(Command.AcceptMessage accept) {
    boolean changed = !accept.changes().isNone();
    out.u8(changed ? ACCEPT_CHANGED : ACCEPT);
    word(accept.client());
    out.text(accept.messageId());
    out.i64(accept.bodyHash());
    out.textOrNull(accept.key());
    out.flag(accept.type() != null);
    if (accept.type() != null) {
      word(accept.type());
    }
    out.signed(accept.receivedAt());
    out.varint(accept.catalogVersion());
    writeWords(accept.matched());
    out.bytes(accept.payload());
    if (changed) {
      writeWords(accept.changes().added());
      writeWords(accept.changes().lost());
    }
    out.varint(accept.runs().size());
    for (Command.Run run : accept.runs()) {
      word(run.ruleId());
      word(run.workflow());
      out.varint(run.version());
      out.bytes(run.input());
      options(run.options());
      fields(run.fields());
    }
    out.varint(accept.emits().size());
    for (Command.Emit emit : accept.emits()) {
      word(emit.ruleId());
      word(emit.topic());
      out.bytes(emit.data());
    }
  }

  private void writeSet(Command.SetValue set) {
    out.u8(SET_VALUE);
    out.text(set.key());
    out.bytesOrNull(set.value());
    Command.Notice notice = set.notice();
    out.flag(notice != null);
    if (notice != null) {
      word(notice.type());
      out.text(notice.subject());
      out.bytes(notice.data());
    }
  }

  private void writeCancel(Command.CancelInstance cancel) {
    out.u8(cancel.now() && hasFields ? CANCEL_NOW : CANCEL);
    out.uuid(cancel.instance());
    out.text(cancel.reason());
  }

  private void writeAdvance(Command.AdvanceSource advance) {
    out.u8(ADVANCE_SOURCE);
    word(advance.part());
    out.varint(advance.next());
    out.varint(advance.refused().size());
    advance.refused().forEach(record -> record.writeTo(out));
  }

  private void writeComplete(Command.CompleteTask complete) {
    out.u8(COMPLETE);
    out.uuid(complete.task());
    out.varint(complete.attempt());
    out.bytes(complete.result());
  }

  private void writeFail(Command.FailTask fail) {
    boolean waits = fail.retryAfterMillis() > 0;
    boolean exact = waits || !fail.exactCode().equals(fail.code());
    out.u8(waits ? FAIL_RETRY_AFTER : exact ? FAIL_EXACTLY : FAIL);
    out.uuid(fail.task());
    out.varint(fail.attempt());
    word(fail.code());
    if (exact) {
      word(fail.exactCode());
    }
    out.text(fail.message());
    out.flag(fail.retryable());
    if (waits) {
      out.varint(fail.retryAfterMillis());
    }
  }

  private void writeWords(List<String> texts) {
    out.varint(texts.size());
    for (String text : texts) {
      word(text);
    }
  }

  private void word(String text) {
    words.write(out, text, WireWriter::text);
  }

  private void options(Options value) {
    options.writeOrNull(out, value.equals(Options.NONE) ? null : value, OptionsCodec::write);
  }

  private void fields(TaggedFields value) {
    if (hasFields) {
      fields.writeOrNull(out, value.size() == 0 ? null : value, TaggedFields::write);
    }
  }
}
