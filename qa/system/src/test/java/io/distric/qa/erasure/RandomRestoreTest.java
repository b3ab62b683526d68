package io.distric.qa.erasure;

import static io.distric.qa.erasure.BackupSite.erase;
import static io.distric.qa.erasure.BackupSite.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Links data to customers before and after backups, erases some customers, and restores. */
final class RandomRestoreTest {

  /** The first customer of each list has data of all kinds. */
  private static final List<String> ERASED = List.of("gone-0", "gone-1");

  private static final List<String> NEIGHBOURS = List.of("kept-0", "kept-1");
  private static final Pattern MARKER = Pattern.compile("MARK-[\\w-]+?-END");

  private final SplittableRandom random = Seed.random();
  private final List<Backup> backups = new ArrayList<>();
  @TempDir private Path dir;

  /**
   * A backup.
   *
   * @param shown the markers that the API has shown before it, by instance or list
   */
  private record Backup(String end, Map<String, Set<String>> shown) {}

  @Test
  void shouldKeepErasedWhatWasLinkedAfterTheBackup() throws Throwable {
    // given
    BackupSite site = BackupSite.create(dir);
    try (LocalNode node = site.start("original")) {
      List<LinkedData> all = choose(node);
      for (Executable step : steps(site, node, all)) {
        step.execute();
      }
      Map<String, Set<String>> before = shown(node);
      all.forEach(it -> assertTrue(before.toString().contains(it.marker), it.marker));
      for (String selector : selectors(all)) {
        erase(node, selector + " --cancel");
      }
      assertOnlyNeighbours(before, shown(node));
    }

    for (int i = 0; i < backups.size(); i++) {
      // when
      String name = "restored-" + i;
      String output = run(0, site.restore(name) + " --before " + backups.get(i).end);

      // then
      assertEquals(List.of(), FileSearch.filesWith("MARK-gone", site.data(name)), output);
      assertFalse(output.contains("not erased"), output);
      try (LocalNode node = site.start(name)) {
        assertOnlyNeighbours(backups.get(i).shown, shown(node));
      }
      assertEquals(List.of(), FileSearch.filesWith("MARK-gone", site.data(name)));
    }
  }

  private List<LinkedData> choose(LocalNode node) {
    List<LinkedData> all = new ArrayList<>();
    for (List<String> customers : List.of(ERASED, NEIGHBOURS)) {
      for (String customer : customers) {
        for (LinkedData.Way way : LinkedData.Way.values()) {
          if (customer.equals(customers.getFirst()) || random.nextBoolean()) {
            all.add(new LinkedData(node, customer, way));
          }
        }
      }
    }
    return all;
  }

  /** One backup precedes all links, and one lies among the steps before or after it. */
  private List<Executable> steps(BackupSite site, LocalNode node, List<LinkedData> all) {
    Executable backup =
        () -> {
          Map<String, Set<String>> shown = shown(node);
          backups.add(new Backup(site.awaitBackup(), shown));
        };
    List<Executable> steps = new ArrayList<>();
    steps.add(() -> apply(node, LinkedData.FIRST_CATALOG));
    Collections.shuffle(all, random);
    all.forEach(it -> steps.add(it::store));
    steps.add(backup);
    steps.add(() -> apply(node, LinkedData.SECOND_CATALOG));
    Collections.shuffle(all, random);
    all.forEach(it -> steps.add(it::link));
    steps.add(random.nextInt(all.size() / 2, steps.size()), backup);
    return steps;
  }

  private List<String> selectors(List<LinkedData> all) {
    List<String> selectors = new ArrayList<>();
    ERASED.forEach(customer -> selectors.add("--label customer:" + customer));
    all.stream()
        .filter(it -> ERASED.contains(it.customer))
        .forEach(it -> it.selector().ifPresent(selectors::add));
    Collections.shuffle(selectors, random);
    return selectors;
  }

  private static void apply(LocalNode node, String catalog) throws Exception {
    var answer = node.post("/api/v1/catalog", "text/x-distric", catalog.getBytes(UTF_8));
    assertEquals(2, answer.statusCode() / 100, answer::body);
  }

  /** Returns the markers of each instance, and of the messages, texts of operators and windows. */
  private static Map<String, Set<String>> shown(LocalNode node) throws Exception {
    Map<String, Set<String>> shown = new TreeMap<>();
    for (Object listed : node.json("/api/v1/instances?limit=1000").getJsonArray("instances")) {
      JsonObject instance = node.instance(((JsonObject) listed).getString("workflow_instance_id"));
      boolean cancelled = instance.getString("status").equals("cancelled");
      shown.put(
          instance.getString("workflow_instance_id") + (cancelled ? " cancelled" : ""),
          markers(instance.encode()));
    }
    String url = " --url " + node.node().url();
    shown.put("audit log", markers(run(0, "audit export" + url)));
    shown.put("bulk actions", markers(node.get("/api/v1/bulk-actions").body()));
    shown.put("messages", markers(run(0, "message export --since 1h" + url)));
    for (List<String> customers : List.of(ERASED, NEIGHBOURS)) {
      for (String customer : customers) {
        shown.put(customer, markers(run(0, "window show seen " + customer + url)));
      }
    }
    return shown;
  }

  private static Set<String> markers(String text) {
    return MARKER.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  private static void assertOnlyNeighbours(
      Map<String, Set<String>> before, Map<String, Set<String>> after) {
    assertEquals(
        List.of(),
        after.entrySet().stream()
            .filter(it -> it.getValue().stream().anyMatch(mark -> mark.startsWith("MARK-gone")))
            .toList());
    before.forEach(
        (place, markers) -> {
          Set<String> lost = new TreeSet<>(markers);
          lost.removeIf(it -> it.startsWith("MARK-gone"));
          lost.removeAll(after.getOrDefault(place, Set.of()));
          assertEquals(Set.of(), lost, place);
        });
  }
}
