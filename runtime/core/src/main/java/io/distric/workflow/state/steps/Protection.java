package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The demands of one guard. A guard is a wait that restricts its senders, a loop or child step that
 * contains such waits, or the list {@code allow.signal}. Immutable.
 *
 * @param step id of the step; empty for {@code allow.signal}
 * @param needs a sender needs one role of each list
 * @param separate the {@link #key}s of the waits with {@code separate}, and {@link #STARTER}
 * @param terms the parts of the workflow that another version must keep
 * @param beside the steps that do not wait for the guard. Another version must not have more of
 *     them; null if it may
 */
public record Protection(
    String workflow,
    String step,
    Kind kind,
    List<List<String>> needs,
    List<String> separate,
    List<Term> terms,
    @Nullable List<Term> beside) {

  /** Stands in {@link #separate} for all waits that refuse the starter. No key has this form. */
  public static final String STARTER = "starter";

  private static final long OVERHEAD = 200;
  private static final long TERM_BYTES = 96;

  /** The kinds of guards. Their names are stored. */
  public enum Kind {
    /** The list {@code allow.signal}. */
    SIGNAL_ROLES,
    /** A wait with {@code roles} or {@code separate}. */
    APPROVAL,
    /** A wait that only {@code allow.signal} restricts. */
    WAIT,
    /** A loop or a child. Its demands are those of all its waits. */
    CONTAINER
  }

  public Protection {
    needs = List.copyOf(needs);
    separate = List.copyOf(separate);
    terms = List.copyOf(terms);
    beside = beside == null ? null : List.copyOf(beside);
  }

  /** Returns the guard for the list {@code allow.signal} of a workflow, or for its absence. */
  public static Protection signalRoles(String workflow, List<List<String>> needs) {
    return new Protection(workflow, "", Kind.SIGNAL_ROLES, needs, List.of(), List.of(), null);
  }

  /** Returns the name of a step that is the same in all versions. */
  public static String key(String workflow, String step) {
    return workflow + "\n" + step;
  }

  public String key() {
    return key(workflow, step);
  }

  /** Returns whether a wait has {@code separate}. */
  public boolean hasSeparate() {
    return !separate.stream().allMatch(STARTER::equals);
  }

  /** Says how another version of the guard demands less; null if it demands at least as much. */
  public @Nullable String weakening(Protection other) {
    if ((kind == Kind.CONTAINER) != (other.kind == Kind.CONTAINER)) {
      return "it makes '" + step + "' another kind of step";
    }
    // The waits in a container are compared one by one.
    if (kind != Kind.CONTAINER && !other.separate.containsAll(separate)) {
      return hasSeparate() ? "it removes 'separate'" : "it lets the starter answer";
    }
    if (kind != Kind.CONTAINER
        && !needs.stream().allMatch(roles -> other.needs.stream().anyMatch(roles::containsAll))) {
      return "it adds a role, or removes a list of roles";
    }
    String changed = firstMissing(terms, other.terms);
    if (changed != null || beside == null) {
      return changed;
    }
    return other.beside == null
        ? "it lets the workflow go on without an answer"
        : firstMissing(other.beside, beside);
  }

  private static @Nullable String firstMissing(List<Term> terms, List<Term> among) {
    return terms.stream()
        .filter(it -> !among.contains(it))
        .findFirst()
        .map(Term::change)
        .orElse(null);
  }

  /** Returns a copy that has the same senders, but only some terms. */
  public Protection only(List<Term> kept) {
    return new Protection(workflow, step, kind, needs, separate, kept, null);
  }

  /** Returns a copy that no version keeps. */
  public Protection unrepeatable() {
    return only(List.of(new Term(Term.Aspect.RESULTS, step, 0)));
  }

  /** Names the guard in messages. */
  public String text() {
    String name =
        switch (kind) {
          case SIGNAL_ROLES -> "allow.signal";
          case APPROVAL -> "the approval '" + step + "'";
          case WAIT -> "the wait '" + step + "'";
          case CONTAINER -> "the guarded waits in '" + step + "'";
        };
    return name + " of workflow '" + workflow + "'";
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return OVERHEAD * (1 + needs.size() + separate.size())
        + TERM_BYTES * (terms.size() + (beside == null ? 0 : beside.size()));
  }

  /** Returns the value of the field {@code PROTECTIONS}. */
  public static byte[] toBytes(List<Protection> all) {
    WireWriter out = new WireWriter(128);
    write(out, all);
    return out.toByteArray();
  }

  /** Reads the value of the field {@code PROTECTIONS}. */
  public static List<Protection> of(byte[] bytes) {
    return read(new WireReader(bytes));
  }

  static void write(WireWriter out, List<Protection> all) {
    out.varint(all.size());
    for (Protection one : all) {
      out.text(one.workflow);
      out.text(one.step);
      out.text(one.kind.name());
      out.varint(one.needs.size());
      one.needs.forEach(roles -> writeTexts(out, roles));
      writeTexts(out, one.separate);
      writeTerms(out, one.terms);
      out.flag(one.beside != null);
      if (one.beside != null) {
        writeTerms(out, one.beside);
      }
    }
  }

  private static void writeTerms(WireWriter out, List<Term> terms) {
    out.varint(terms.size());
    terms.forEach(term -> term.writeTo(out));
  }

  private static List<Term> readTerms(WireReader in) {
    return in.list(10, () -> Term.readFrom(in));
  }

  private static void writeTexts(WireWriter out, List<String> texts) {
    out.varint(texts.size());
    texts.forEach(out::text);
  }

  static List<Protection> read(WireReader in) {
    return in.list(
        6,
        () ->
            new Protection(
                in.text(),
                in.text(),
                Kind.valueOf(in.text()),
                in.list(1, () -> in.list(1, in::text)),
                in.list(1, in::text),
                readTerms(in),
                in.flag() ? readTerms(in) : null));
  }
}
