package io.distric.config;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Decides which share of the limits of a node each client can use, so that an overloaded node
 * refuses messages of low priority first. Immutable.
 */
public final class ClientPriorities {

  private static final Pattern ENTRY = Pattern.compile("([^=,\\s]+)=([0-9])");
  private static final String OTHERS = "*";
  private static final int HIGHEST = 9;
  private static final int PERCENT_PER_STEP = 10;

  private final Map<String, Integer> byClient = new HashMap<>();

  /** Reads {@code ingest.priorities}. */
  public ClientPriorities(IngestConfig config) {
    ValueParser.map(config.priorities())
        .forEach((client, priority) -> byClient.put(client, Integer.valueOf(priority)));
  }

  static boolean isValid(String text) {
    return ValueParser.list(text).stream().allMatch(entry -> ENTRY.matcher(entry).matches());
  }

  /** Returns whether all clients have the same priority. */
  public boolean areEqual() {
    return byClient.isEmpty();
  }

  /** Returns the share of a client in a busy node, from 1 to 10. */
  public int weight(String client) {
    return 1 + byClient.getOrDefault(client, byClient.getOrDefault(OTHERS, HIGHEST));
  }

  /** Returns the percentage of each limit up to which the messages of a client are accepted. */
  public int percent(String client) {
    return PERCENT_PER_STEP * weight(client);
  }
}
