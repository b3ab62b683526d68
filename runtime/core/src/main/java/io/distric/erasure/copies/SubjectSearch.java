package io.distric.erasure.copies;

import io.distric.api.Event;
import io.distric.catalog.ActiveCatalog;
import io.distric.command.Erasure;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.facts.KeptMessage;
import io.distric.message.SubjectFields;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a message or an instance is about the subject of an erasure. It reads the stored
 * message, so it also finds those from before their schema named a subject. Confined to one thread.
 */
public final class SubjectSearch {

  private final Erasure erasure;
  private final ErasureHints hints;
  private final Mentions mentions;
  private final Matcher matcher;
  private final MessageView view;
  private final Matches matches;

  /** The names of the declarations {@code message}, which apply whatever type a message has. */
  private final List<String> declared;

  /** Creates a search. It finds nothing if the erasure has another kind of selector. */
  public SubjectSearch(Erasure erasure, ActiveCatalog catalog) {
    this.erasure = erasure;
    this.hints = ErasureHints.of(erasure);
    this.mentions = new Mentions(erasure, Erased.NOTHING);
    this.matcher = catalog.matcher();
    this.view = matcher.newView();
    this.matches = matcher.newMatches();
    this.declared =
        catalog.model().schemas().stream().filter(Schema::isMessage).map(Schema::name).toList();
  }

  /** Returns whether the additional fields of an instance have the subject. */
  public boolean selects(TaggedFields ofInstance) {
    return erasure.kind() == Erasure.Kind.SUBJECT
        && isValue(ofInstance.text(TaggedFields.Field.SUBJECT));
  }

  /** Returns whether a message of the journal has the subject. */
  public boolean selects(Event.MessageAccepted accepted) {
    Event.KeptMessage message = accepted.message();
    return message != null && selects(accepted.client(), message);
  }

  /** Returns whether the erasure covers a message that has started and signalled nothing. */
  public boolean covers(Event.MessageAccepted message) {
    return message.time() <= erasure.time()
        && (erasure.selectsMessage(message.client(), message.messageId()) || selects(message));
  }

  /**
   * Returns whether bytes that no rule has read contain the value of an erasure of any kind. In
   * JSON, a number counts only where a schema has its subject.
   */
  public boolean isIn(String client, byte[] content) {
    String text = new String(content, StandardCharsets.UTF_8);
    if (!isObject(content)) {
      return mentions.isIn(text) || mentions.isInJson(text);
    }
    return mentions.isInJson(text)
        || selects(client, new Event.KeptMessage(null, 0, content, FieldChanges.NONE, List.of()));
  }

  private static boolean isObject(byte[] content) {
    try {
      return Json.parse(content) instanceof Value.Fields;
    } catch (MalformedJson _) {
      return false;
    }
  }

  boolean selects(KeptMessage kept) {
    return selects(
        kept.client(),
        new Event.KeptMessage(
            kept.type(), kept.receivedAt(), kept.payload(), kept.changes(), kept.roles()));
  }

  private boolean selects(String client, Event.KeptMessage message) {
    Map<String, List<String>> paths = hints.subjects().bySchema();
    String type = message.type();
    if (paths.isEmpty()
        || (type != null && declared.isEmpty() && !paths.containsKey(type))
        || message.payload().length == 0) {
      return false;
    }
    Value stored = Json.trusted(message.payload());
    List<String> candidates =
        paths.keySet().stream()
            .filter(it -> isValue(SubjectFields.at(Objects.requireNonNull(paths.get(it)), stored)))
            .toList();
    if (candidates.isEmpty()) {
      return false;
    }
    List<String> schemas =
        type != null && declared.isEmpty() ? List.of(type) : schemas(client, message);
    if (!Collections.disjoint(schemas, candidates)) {
      return true;
    }
    // A rule can have removed a field that the condition of the schema reads.
    boolean unknown =
        schemas.isEmpty()
            || (Collections.disjoint(schemas, declared)
                && !Collections.disjoint(candidates, declared));
    return unknown && !message.changes().lost().isEmpty() && !hints.digits();
  }

  private boolean isValue(@Nullable String text) {
    return text != null && text.length() == hints.length() && erasure.hasValue(text);
  }

  private List<String> schemas(String client, Event.KeptMessage message) {
    byte[] sent = message.changes().undo(message.payload());
    try {
      view.readData(sent, 0, sent.length, message.receivedAt(), message.type());
      view.setSender(new Sender(client, message.roles()));
      matcher.match(view, matches);
      return view.schemas();
    } catch (MalformedMessage _) {
      String type = message.type();
      return type == null ? List.of() : List.of(type);
    } catch (ValueTooLargeException _) {
      // The rules run after the schema is selected.
      return view.schemas();
    }
  }
}
