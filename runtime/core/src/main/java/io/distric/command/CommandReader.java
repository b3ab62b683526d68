package io.distric.command;

import io.distric.codec.Repeated;
import io.distric.codec.WireReader;
import io.distric.command.Entry.AttemptProgress;
import io.distric.dsl.ast.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parts of a log entry that {@link CommandWriter} has written: commands, workflow
 * definitions and reserved worker slots. Used for one entry. The number in a call of {@link
 * WireReader#list} is the minimum size of an element in bytes.
 */
final class CommandReader {

  private final WireReader in;

  // Values that were read before. Repetitions in the entry refer to them, see Repeated.
  private final List<String> words = new ArrayList<>();
  private final List<Options> options = new ArrayList<>();
  private final List<TaggedFields> fields = new ArrayList<>();
  private final boolean hasFields;

  CommandReader(WireReader in, int format) {
    this.in = in;
    this.hasFields = format >= EntryCodec.FORMAT_2;
  }

  Command next() {
    int tag = in.u8();
    return switch (tag) {
      case CommandWriter.ACCEPT -> accept(false);
      case CommandWriter.ACCEPT_CHANGED -> accept(true);
      case CommandWriter.RELEASE ->
          new Command.ReleaseTask(in.uuid(), number(), progress(fields()));
      case CommandWriter.LOSE -> new Command.LoseWorkers(words(), leaseMillis(fields()));
      case CommandWriter.SIGNAL -> signal(in.uuid(), word(), in.bytes(), word(), fields());
      case CommandWriter.CANCEL, CommandWriter.CANCEL_NOW ->
          new Command.CancelInstance(
              in.uuid(), in.text(), tag == CommandWriter.CANCEL_NOW, requester());
      case CommandWriter.RETRY -> retry(in.uuid(), in.textOrNull(), fields());
      case CommandWriter.MOVE -> move(in.uuid(), in.varint(), definitions(), fields());
      default -> {
        Command command = withoutFields(tag);
        // A later release can write fields for each command.
        TaggedFields fields = fields();
        yield fields.size() > 0 && command instanceof Command.EndAttempt report
            ? withFields(report, fields)
            : command;
      }
    };
  }

  private static Command withFields(Command.EndAttempt report, TaggedFields fields) {
    Command logged = report.withLog(LogLines.of(fields.bytes(TaggedFields.Field.LOG)));
    return logged instanceof Command.FailTask fail
        ? fail.withDetails(fields.textOrEmpty(TaggedFields.Field.ERROR_DETAILS))
            .withDelivery(Entry.Delivery.named(fields.textOrEmpty(TaggedFields.Field.DELIVERY)))
        : logged;
  }

  private Command withoutFields(int tag) {
    return switch (tag) {
      case CommandWriter.COMPLETE -> new Command.CompleteTask(in.uuid(), number(), in.bytes());
      case CommandWriter.FAIL ->
          new Command.FailTask(in.uuid(), number(), word(), in.text(), in.flag());
      case CommandWriter.FAIL_EXACTLY ->
          new Command.FailTask(in.uuid(), number(), word(), word(), in.text(), in.flag(), 0, "");
      case CommandWriter.FAIL_RETRY_AFTER ->
          new Command.FailTask(
              in.uuid(), number(), word(), word(), in.text(), in.flag(), in.varint(), "");
      case CommandWriter.CONFIRM_END -> new Command.ConfirmEnd(in.uuid(), number());
      case CommandWriter.KEEP_LOG -> new Command.KeepLog(in.uuid(), number(), LogLines.NONE);
      case CommandWriter.ADVANCE -> new Command.Advance();
      case CommandWriter.DISCARD ->
          in.flag()
              ? new Command.DiscardDeadLetter(in.uuid())
              : new Command.LimitDeadLetters(in.varint());
      case CommandWriter.DELIVER -> new Command.DeliverDeadLetter(in.uuid());
      case CommandWriter.RESUME_DETACHED ->
          new Command.ResumeDetached(in.uuid(), number(), in.i64(), word());
      case CommandWriter.KEEP_INPUT ->
          new Command.KeepInput(RefusedRecord.InvalidInput.readFrom(in), in.flag());
      case CommandWriter.LIMIT_TASKS ->
          new Command.LimitTasks(word(), TaskLimit.readFrom(in), in.varintIn(1, Integer.MAX_VALUE));
      case CommandWriter.LIMIT_CONNECTION ->
          new Command.LimitConnection(
              word(), TaskLimit.readFrom(in), in.varintIn(1, Integer.MAX_VALUE));
      case CommandWriter.ERASE ->
          new Command.Erase(Erasure.readFrom(in), in.list(17, () -> ErasureTarget.readFrom(in)));
      case CommandWriter.FORGET_LOGS -> new Command.ForgetLogs(in.list(16, in::uuid));
      case CommandWriter.FORGET_ERASED -> new Command.ForgetErased(in.text());
      case CommandWriter.PAUSE -> new Command.PauseWork(Pause.Target.readFrom(in), word(), word());
      case CommandWriter.RESUME -> new Command.ResumeWork(Pause.Target.readFrom(in));
      case CommandWriter.SET_VALUE ->
          new Command.SetValue(
              in.text(),
              in.bytesOrNull(),
              in.flag() ? new Command.Notice(word(), in.text(), in.bytes()) : null);
      case CommandWriter.ADVANCE_SOURCE ->
          new Command.AdvanceSource(
              word(), in.varint(), in.list(5, () -> RefusedRecord.readFrom(in)));
      case CommandWriter.CONFIGURE -> new Command.Configure(EngineLimits.readFrom(in));
      case CommandWriter.RAISE_LEVEL -> new Command.RaiseLevel(in.varintIn(1, Integer.MAX_VALUE));
      default -> throw in.unknown("command " + tag);
    };
  }

  private static Command signal(
      UUID instance, String name, byte[] payload, String sender, TaggedFields fields) {
    String key = fields.text(TaggedFields.Field.SIGNAL_KEY);
    String businessKey = fields.text(TaggedFields.Field.BUSINESS_KEY);
    boolean afterRestart = fields.text(TaggedFields.Field.AFTER_RESTART) != null;
    String firstArrival = fields.text(TaggedFields.Field.FIRST_ARRIVAL);
    return new Command.SendSignal(
        instance,
        name,
        payload,
        sender,
        key,
        businessKey,
        SenderRoles.of(fields),
        afterRestart,
        fields.text(TaggedFields.Field.SIGNAL_STEP),
        fields.text(TaggedFields.Field.SIGNAL_DROP) != null,
        firstArrival == null ? 0 : Long.parseLong(firstArrival));
  }

  private static Command retry(UUID instance, @Nullable String from, TaggedFields fields) {
    boolean accepts = fields.text(TaggedFields.Field.UNRECORDED_ACCEPTED) != null;
    return new Command.RetryInstance(instance, Requester.of(fields), way(from, fields), accepts);
  }

  private static Retry way(@Nullable String from, TaggedFields fields) {
    if (fields.text(TaggedFields.Field.UNDO) != null) {
      return new Retry.UndoOnly(!Retry.UndoOnly.FINAL.equals(fields.text(TaggedFields.Field.UNDO)));
    }
    String repaired = fields.text(TaggedFields.Field.REPAIRED_STEP);
    return repaired == null
        ? Retry.from(from)
        : new Retry.Repair(repaired, fields.text(TaggedFields.Field.SUPPLIED_RESULT));
  }

  private static Command move(
      UUID instance, long version, List<Entry.Definition> definitions, TaggedFields fields) {
    return new Command.MoveInstance(
        instance, version, definitions, Requester.of(fields), MoveOptions.of(fields));
  }

  private Requester requester() {
    return Requester.of(fields());
  }

  private long leaseMillis(TaggedFields fields) {
    String lease = fields.text(TaggedFields.Field.LEASE);
    try {
      return lease == null ? 0 : Long.parseLong(lease);
    } catch (NumberFormatException e) {
      throw in.damaged("'" + lease + "' is no time in milliseconds");
    }
  }

  List<Entry.SlotReservation> reservations() {
    return in.list(4, this::reservation);
  }

  private Entry.SlotReservation reservation() {
    Entry.SlotReservation slots = new Entry.SlotReservation(word(), word(), words(), number());
    TaggedFields more = fields();
    return slots.withLease(leaseMillis(more)).with(Entry.Offer.of(more));
  }

  private static AttemptProgress progress(TaggedFields fields) {
    String name = fields.text(TaggedFields.Field.PROGRESS);
    if (name == null) {
      return AttemptProgress.REFUSED;
    }
    return Stream.of(AttemptProgress.values())
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElse(AttemptProgress.BEGUN);
  }

  List<Entry.Definition> definitions() {
    return in.list(3, () -> new Entry.Definition(word(), in.varint(), in.bytes()));
  }

  private Command.AcceptMessage accept(boolean changed) {
    return new Command.AcceptMessage(
        word(),
        in.text(),
        in.i64(),
        in.textOrNull(),
        in.flag() ? word() : null,
        in.signed(),
        in.varint(),
        words(),
        in.bytes(),
        changed ? new FieldChanges(words(), words()) : FieldChanges.NONE,
        in.list(5, this::run),
        in.list(3, () -> new Command.Emit(word(), word(), in.bytes())),
        fields());
  }

  private Command.Run run() {
    return new Command.Run(word(), word(), in.varint(), in.bytes(), options(), fields());
  }

  /** Reads the fields that follow in format 2. */
  private TaggedFields fields() {
    TaggedFields read =
        hasFields ? Repeated.readOrNull(in, fields, TaggedFields::read) : TaggedFields.NONE;
    return read == null ? TaggedFields.NONE : read;
  }

  private List<String> words() {
    return in.list(1, this::word);
  }

  private int number() {
    return in.varintIn(0, Integer.MAX_VALUE);
  }

  private String word() {
    return Repeated.read(in, words, WireReader::text);
  }

  private Options options() {
    Options read = Repeated.readOrNull(in, options, OptionsCodec::read);
    return read == null ? Options.NONE : read;
  }
}
