package io.distric.verticle.cli.demo;

import io.distric.client.Client;
import io.distric.client.DeadLetters;
import io.distric.client.Definition;
import io.distric.client.DistricException;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceFilter;
import io.distric.client.model.DeadLetter;
import io.distric.client.model.Instance;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The shop of {@code distric demo --stay}: its catalog, its customers, and staff who keep the
 * numbers of open approvals and dead letters small. Confined to one thread at a time.
 */
final class Shop {

  /** Settings that limit disk and memory, and store all messages for a replay. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "ingest.journal", "all",
          "ingest.unmatchedBytesMax", "4Mi",
          "journal.segmentBytes", "16Mi",
          "journal.retentionBytes", "128Mi",
          "replica.segmentBytes", "8Mi",
          "replica.snapshotLogBytes", "32Mi",
          "coordinate.dedupBytesMax", "8Mi",
          "coordinate.deadLetterBytesMax", "8Mi",
          "facts.idBytesMax", "8Mi",
          "journal.decisionBytes", "64Mi");

  private static final int FIRST_MESSAGES = 200;
  private static final int MESSAGES_PER_CHORE = 200;
  private static final int APPROVALS_LEFT = 8;
  private static final int DEAD_LETTERS_LEFT = 30;
  private static final double PAUSE_MILLIS = 250;
  private static final double WAVE_MESSAGES = 80;

  private final ShopMessages messages = new ShopMessages(new SplittableRandom(1));
  private final Client customers;
  private final Client operator;
  private final Client clerk;
  private final String clerkKey;

  private Shop(RunningNode node, Client admin) {
    customers = client(node, key(admin, "webshop", "client"));
    operator = client(node, key(admin, "oliver", "operator"));
    clerkKey = key(admin, "maria", "client", "viewer", "finance");
    clerk = client(node, clerkKey);
  }

  /** Writes the watched folder, and returns the configuration of a node in a temporary folder. */
  static Map<String, String> prepare(Path folder, int httpPort) throws IOException {
    Path watched = Files.createDirectories(folder.resolve("catalog"));
    Files.writeString(watched.resolve("reports.distric"), text("reports.distric"));
    Map<String, String> settings = new HashMap<>(PaymentsExample.settings(folder, httpPort));
    settings.putAll(SETTINGS);
    return settings;
  }

  /** Fills a new node, and sends the first messages. */
  static Shop open(RunningNode node, String servicesUrl) throws IOException {
    Client admin = client(node, node.key().orElseThrow());
    String risks = text("risks.distric");
    String orders = text("orders.distric").replace(PaymentsExample.BANK_URL, servicesUrl);
    // The rules are applied twice, so that the catalog has versions to compare.
    admin.catalog().apply(Definition.language(risks.replace("amount > 600", "amount > 900")));
    admin.catalog().apply(Definition.language(orders));
    admin.catalog().apply(Definition.language(risks));
    for (int customer = 25; customer < 300; customer += 25) {
      String card = ShopMessages.card(customer);
      String reason = customer % 2 == 0 ? "stolen" : "lost";
      admin.tables().put("blocked", card, Map.of("card", card, "reason", reason));
    }
    admin.workers().limit("http.post", null, 32);
    admin.webhooks().create(servicesUrl + "/alerts", List.of("task.failed"), "now");
    Shop shop = new Shop(node, admin);
    for (int i = 0; i < FIRST_MESSAGES; i++) {
      shop.customers.send(shop.messages.next());
    }
    return shop;
  }

  /** Returns the key of a person who may only read and answer approvals. */
  String clerkKey() {
    return clerkKey;
  }

  /**
   * Sends about four messages per second, in slow waves, until the thread is interrupted.
   *
   * @param onError gets the first error after a success; users can revoke keys and break rules
   */
  void run(Consumer<DistricException> onError) {
    boolean failing = false;
    for (long turn = 1; pause(turn); turn++) {
      try {
        customers.send(messages.next());
        if (turn % MESSAGES_PER_CHORE == 0) {
          answerOldApprovals();
          retryOldDeadLetters();
        }
        failing = false;
      } catch (DistricException e) {
        if (!failing && !Thread.currentThread().isInterrupted()) {
          onError.accept(e);
        }
        failing = true;
      }
    }
  }

  private static boolean pause(long turn) {
    try {
      double wave = 1 + Math.sin(turn / WAVE_MESSAGES) / 2;
      Thread.sleep(Duration.ofMillis(Math.round(PAUSE_MILLIS * wave)));
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  private void answerOldApprovals() {
    clerk.instances().list(InstanceFilter.ALL.workflow("order").waitingFor("approved")).stream()
        .sorted(Comparator.comparing(Instance::createdAt).reversed())
        .skip(APPROVALS_LEFT)
        .forEach(
            order ->
                clerk
                    .instance(order.id())
                    .signal("approved", Map.of("ok", true, "note", "a known customer")));
  }

  private void retryOldDeadLetters() {
    List<String> old =
        operator.deadLetters().list(DeadLetters.Filter.ALL).stream()
            .sorted(Comparator.comparing(DeadLetter::failedAt).reversed())
            .skip(DEAD_LETTERS_LEFT)
            .limit(DEAD_LETTERS_LEFT)
            .map(DeadLetter::instanceId)
            .toList();
    if (old.isEmpty()) {
      return;
    }
    try {
      operator.deadLetters().retry(old);
    } catch (IncompleteException _) {
      // A visitor has changed a dead letter meanwhile, or has to accept its effects.
    }
  }

  private static String key(Client admin, String name, String... roles) {
    return admin.access().createKey(name, List.of(roles), null).secret().orElseThrow();
  }

  private static Client client(RunningNode node, String key) {
    return Client.builder().url(node.url()).key(key).build();
  }

  private static String text(String name) throws IOException {
    try (InputStream in = Shop.class.getResourceAsStream(name)) {
      byte[] bytes = Objects.requireNonNull(in, () -> "missing in the jar: " + name).readAllBytes();
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }
}
