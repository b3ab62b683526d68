package io.distric.catalog;

import io.distric.api.Event;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogView;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.explain.RuleDetails;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.WindowHasher;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains how earlier messages were evaluated. It uses the catalog version of that time if that is
 * still stored, and else the active one. Thread-safe. Callers may wait for each other and for a
 * compilation.
 */
public final class MessageExplainer {

  private static final int DETAILED_RULES_MAX = 100;

  private static final String WITHOUT_VALUES =
      "the values of windows and live tables are not stored for this message, so only the original"
          + " result is shown";

  private final Supplier<CatalogView> views;
  private final CatalogLoader loader;
  private final CatalogReference reference;
  private final Dialects dialects;
  private final ReentrantLock lock = new ReentrantLock();

  /** The last version that was used, because requests for one message often follow each other. */
  private SoftReference<@Nullable VersionExplainer> last = new SoftReference<>(null);

  /** Explains with one version. {@code shadows} are the rules whose matches have no effects. */
  private record VersionExplainer(
      long version, Model model, Explainer explainer, Set<String> shadows, Matcher matcher) {

    @SuppressWarnings("ReferenceEquality") // an upgrade replaces the model, but keeps its version
    boolean isOutdated(ActiveCatalog active) {
      return version == active.version() && model != active.model();
    }
  }

  MessageExplainer(
      Supplier<CatalogView> views,
      CatalogLoader loader,
      CatalogReference reference,
      Dialects dialects) {
    this.views = views;
    this.loader = loader;
    this.reference = reference;
    this.dialects = dialects;
  }

  /**
   * The explanation of a message.
   *
   * @param catalogVersion catalog version that was used for the explanation
   * @param asThen whether the message was originally evaluated with this version
   * @param rules explained rules in evaluation order; empty if the requested rule does not exist
   * @param agrees whether the same rules match as originally, considering only the requested rules
   * @param valuesMissing whether some rules have only their original result, without a reason
   * @param notes remarks, one sentence each
   */
  public record Explained(
      long catalogVersion,
      boolean asThen,
      List<Explanation> rules,
      boolean agrees,
      boolean valuesMissing,
      List<String> notes) {

    public Explained {
      rules = List.copyOf(rules);
      notes = List.copyOf(notes);
    }
  }

  /**
   * Explains a message.
   *
   * @param accepted event of its acceptance
   * @param kept stored message
   * @param facts the values that the rules saw; empty if none are stored
   * @param mayBeDeleted whether the node lacks the values of messages of that time
   * @param rule rule to explain; empty for all rules
   * @throws MalformedMessage if the message exceeds the current limits
   */
  public Explained explain(
      Event.MessageAccepted accepted,
      Event.KeptMessage kept,
      Optional<Facts> facts,
      boolean mayBeDeleted,
      Optional<String> rule)
      throws MalformedMessage {
    lock.lock();
    try {
      VersionExplainer used = explainerFor(accepted.catalogVersion());
      used.explainer.setSender(new Sender(accepted.client(), kept.roles()));
      used.explainer.excuse(kept.changes().lost());
      byte[] message = asSent(kept);
      boolean asThen = used.version == accepted.catalogVersion();
      // With another version, even the reason of one rule can name a result that never was.
      List<Explanation> found =
          rule.isEmpty() || !asThen
              ? used.explainer.all(
                  message, kept.receivedAt(), kept.type(), facts.orElse(Facts.NONE))
              : one(used.explainer, rule.get(), message, kept, facts.orElse(Facts.NONE));
      List<Explanation> rules = only(rule, found);
      boolean agrees = agrees(accepted.matched(), rules, used.shadows, rule);
      if (!asThen && !agrees(accepted.matched(), found, used.shadows, Optional.empty())) {
        return new Explained(
            used.version,
            false,
            only(rule, originals(found, accepted)),
            agrees,
            true,
            List.of(withoutVersion(accepted.catalogVersion(), used.version)));
      }
      if (facts.isEmpty()
          && lacksValues(
              used.matcher,
              accepted,
              kept,
              mayBeDeleted || (asThen && !agrees && kept.changes().lost().isEmpty()))) {
        List<Explanation> original =
            rules.stream()
                .map(it -> original(it, accepted))
                .filter(it -> it.matched() || rule.isPresent())
                .toList();
        return new Explained(used.version, asThen, original, agrees, true, List.of(WITHOUT_VALUES));
      }
      List<Explanation> shown =
          rules.stream()
              .map(it -> used.shadows.contains(it.ruleId()) ? it : corrected(it, accepted))
              .toList();
      return new Explained(
          used.version, asThen, shown, agrees, !agrees, notes(accepted, kept, used.version));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the details of the rules in a result of {@link #explain}. Matches and near misses come
   * first within the limit for clauses. Empty if the rules of that time are not stored.
   */
  public Map<String, RuleDetails> details(
      Event.MessageAccepted accepted, Event.KeptMessage kept, Facts facts, List<Explanation> rules)
      throws MalformedMessage {
    lock.lock();
    try {
      VersionExplainer used = explainerFor(accepted.catalogVersion());
      if (used.version != accepted.catalogVersion()) {
        return Map.of();
      }
      used.explainer.setSender(new Sender(accepted.client(), kept.roles()));
      used.explainer.excuse(kept.changes().lost());
      List<Explanation> matches = rules.stream().filter(Explanation::matched).toList();
      List<Explanation> first =
          Stream.of(matches, Explainer.closest(rules), rules)
              .flatMap(List::stream)
              .distinct()
              .limit(DETAILED_RULES_MAX)
              .toList();
      Map<String, RuleDetails> details =
          new HashMap<>(
              used.explainer.details(first, asSent(kept), kept.receivedAt(), kept.type(), facts));
      rules.forEach(it -> details.computeIfAbsent(it.ruleId(), used.explainer::heading));
      return details;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Whether a message without stored values may have used some. A message that found no live row
   * stores none, so live tables count only if there is another reason for doubt.
   */
  private static boolean lacksValues(
      Matcher matcher, Event.MessageAccepted accepted, Event.KeptMessage kept, boolean doubtful)
      throws MalformedMessage {
    WindowPlan plan = matcher.windows();
    boolean keyLost = !plan.isEmpty() && !kept.changes().lost().isEmpty();
    if (doubtful && (keyLost || !plan.liveTables().isEmpty())) {
      return true;
    }
    if (plan.isEmpty()) {
      return false;
    }
    byte[] message = asSent(kept);
    MessageView view = matcher.newView();
    view.readData(message, 0, message.length, kept.receivedAt(), kept.type());
    view.setSender(new Sender(accepted.client(), kept.roles()));
    view.excuse(kept.changes().lost());
    return !plan.request(view, new WindowHasher(new byte[0])).accesses().isEmpty();
  }

  private static String withoutVersion(long original, long active) {
    return ("the message was evaluated with catalog version %d, which is no longer stored (see"
            + " catalog.versionsKept); the active version %d finds other matching rules, so"
            + " only the original result is shown")
        .formatted(original, active);
  }

  private static List<Explanation> only(Optional<String> rule, List<Explanation> all) {
    return all.stream().filter(it -> rule.isEmpty() || rule.get().equals(it.ruleId())).toList();
  }

  /** Returns the rules that really matched, also deleted ones, and then the other active rules. */
  private static List<Explanation> originals(
      List<Explanation> active, Event.MessageAccepted accepted) {
    return Stream.concat(accepted.matched().stream(), active.stream().map(Explanation::ruleId))
        .distinct()
        .map(id -> original(id, accepted, "the rules of that time are not stored", Span.NONE))
        .toList();
  }

  private static Explanation corrected(Explanation rule, Event.MessageAccepted accepted) {
    return rule.matched() == accepted.matched().contains(rule.ruleId())
        ? rule
        : original(rule, accepted);
  }

  /** Replaces an explanation with the result that the rule really had. */
  private static Explanation original(Explanation rule, Event.MessageAccepted accepted) {
    return original(
        rule.ruleId(), accepted, "the values that decided this are not stored", rule.span());
  }

  private static Explanation original(
      String rule, Event.MessageAccepted accepted, String lack, Span span) {
    boolean matched = accepted.matched().contains(rule);
    return new Explanation(
        rule,
        matched ? Explanation.Outcome.MATCHED : Explanation.Outcome.CONDITION,
        "",
        (matched ? "matched; " : "did not match; ") + lack,
        List.of(),
        0,
        0,
        span);
  }

  private static List<Explanation> one(
      Explainer explainer, String rule, byte[] message, Event.KeptMessage kept, Facts facts)
      throws MalformedMessage {
    return explainer.contains(rule)
        ? List.of(explainer.one(rule, message, kept.receivedAt(), kept.type(), facts))
        : List.of();
  }

  /** Returns the message as it was sent, as far as this is known. */
  private static byte[] asSent(Event.KeptMessage kept) {
    if (kept.changes().added().isEmpty()) {
      return kept.payload();
    }
    Value.Fields fields = (Value.Fields) Json.trusted(kept.payload());
    return Json.write(kept.changes().undo(fields));
  }

  private static boolean agrees(
      List<String> then, List<Explanation> now, Set<String> shadows, Optional<String> rule) {
    List<String> matched =
        now.stream()
            .filter(Explanation::matched)
            .map(Explanation::ruleId)
            .filter(id -> !shadows.contains(id))
            .toList();
    return rule.isEmpty()
        ? matched.equals(then)
        : matched.contains(rule.get()) == then.contains(rule.get());
  }

  private static List<String> notes(
      Event.MessageAccepted accepted, Event.KeptMessage kept, long used) {
    List<String> notes = new ArrayList<>();
    if (used != accepted.catalogVersion()) {
      notes.add(
          ("the message was evaluated with catalog version %d, which is no longer stored (see"
                  + " catalog.versionsKept); this explanation uses the active version %d")
              .formatted(accepted.catalogVersion(), used));
    }
    for (String pointer : kept.changes().lost()) {
      notes.add(
          pointer
              + " was overwritten or removed by a rule, and its original value is not stored;"
              + " conditions are explained with the stored values");
    }
    return notes;
  }

  private VersionExplainer explainerFor(long version) {
    ActiveCatalog active = reference.get();
    VersionExplainer cached = last.get();
    VersionExplainer known = cached == null || cached.isOutdated(active) ? null : cached;
    if (known != null && known.version == version) {
      return known;
    }
    Optional<VersionExplainer> then =
        version == active.version()
            ? Optional.of(create(version, active.model(), active.matcher()))
            : kept(version);
    VersionExplainer used =
        then.orElseGet(
            () ->
                known != null && known.version == active.version()
                    ? known
                    : create(active.version(), active.model(), active.matcher()));
    last = new SoftReference<>(used);
    return used;
  }

  private Optional<VersionExplainer> kept(long version) {
    CatalogView view = views.get();
    return view.version(version)
        .map(
            found -> {
              Model model = loader.read(new CatalogItems(view, view.manifest(found)));
              return create(
                  version, model, loader.compile(model, version, view.manifest(found).upgraded()));
            });
  }

  private VersionExplainer create(long version, Model model, Matcher matcher) {
    Set<String> shadows = new HashSet<>();
    model.rules().stream().filter(Rule::shadow).map(Rule::id).forEach(shadows::add);
    return new VersionExplainer(
        version, model, new Explainer(model, matcher, dialects), shadows, matcher);
  }
}
