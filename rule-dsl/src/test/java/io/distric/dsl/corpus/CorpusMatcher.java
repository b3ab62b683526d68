package io.distric.dsl.corpus;

import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Matches the messages of a corpus with the current matcher. Confined to one thread. */
final class CorpusMatcher {

  private final EditedCatalog catalog;
  private final List<byte[]> messages;
  private Matcher matcher;
  private MessageView view;
  private Matches matches;

  CorpusMatcher(EditedCatalog catalog, Corpus corpus) {
    this.catalog = catalog;
    this.messages =
        corpus.messages().stream()
            .map(message -> Corpus.json(message).getBytes(StandardCharsets.UTF_8))
            .toList();
    this.matcher = catalog.matcher();
    this.view = matcher.newView();
    this.matches = matcher.newMatches();
  }

  /** Switches to the current matcher, as a node does between two batches. */
  @SuppressWarnings("ReferenceEquality") // a merged matcher has the same version as the one before
  void useCurrentMatcher() {
    Matcher current = catalog.matcher();
    if (current != matcher) {
      matcher = current;
      view = current.newView(view);
      matches = current.newMatches();
    }
  }

  /** The number of edits before the matcher was compiled. */
  long version() {
    return matcher.catalogVersion();
  }

  /**
   * Decodes and matches a message of the corpus, and returns the hash of the matching rules, see
   * {@link MatchHashes}.
   */
  long match(int message) throws MalformedMessage {
    count(message);
    return MatchHashes.of(matches);
  }

  /** Decodes and matches a message, and returns the number of matching rules. */
  int count(int message) throws MalformedMessage {
    byte[] bytes = messages.get(message);
    view.readJson(bytes, 0, bytes.length, 0, null);
    matcher.match(view, matches);
    return matches.size();
  }
}
