package io.distric.catalog.change;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.List;

/**
 * Something that an operator has to correct or accept before an upgrade is finished.
 *
 * @param kind what it concerns, such as {@code rule}; this need not be a kind of catalog item
 * @param code the code of a mistake; empty for a change of behaviour
 * @param remedy what to write instead
 */
public record UpgradeEntry(String kind, String id, String code, String message, String remedy) {

  /** The part of the catalog's health check that has the names of the first entries. */
  public static final String HEALTH_PART = "upgrade";

  private static final int NAMED_MAX = 20;

  /** Returns the answer to an upgrade that has entries which nobody has accepted. */
  public static Problem refusal(List<UpgradeEntry> open) {
    return ProblemCode.UPGRADE_REFUSED.problem(
        ("the upgrade is not finished, because these are neither corrected nor accepted: %s. See"
                + " 'distric cluster finish-upgrade --dry-run'")
            .formatted(names(open)));
  }

  /** Lists the first names in one line. */
  public static String names(List<UpgradeEntry> entries) {
    return first(entries.stream().map(UpgradeEntry::name).distinct().toList(), NAMED_MAX);
  }

  static String first(List<String> names, int max) {
    String more = names.size() > max ? " and %d more".formatted(names.size() - max) : "";
    return String.join(", ", names.stream().limit(max).toList()) + more;
  }

  /** Returns the name by which an operator accepts it, such as {@code rule/large}. */
  public String name() {
    return kind + "/" + id;
  }
}
