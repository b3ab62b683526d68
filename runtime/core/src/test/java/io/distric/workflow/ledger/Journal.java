package io.distric.workflow.ledger;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What has happened in a story, and which rules it has broken. */
final class Journal {

  final List<String> lines = new ArrayList<>();

  /** The versions that the instance has had. */
  final List<Integer> versions = new ArrayList<>(List.of(1));

  /** In the order in which they were broken. Later ones can be a result of the first. */
  final Set<Rule> broken = new LinkedHashSet<>();

  /** The rules that apply. Most do not after the engine has forgotten a part of the story. */
  private Set<Rule> checked = EnumSet.allOf(Rule.class);

  void add(String line) {
    lines.add(line);
  }

  void checkOnly(Rule... rules) {
    checked = Set.of(rules);
  }

  void broke(Rule rule, Object detail) {
    if (checked.contains(rule)) {
      broken.add(rule);
      lines.add("!!! " + rule + ": " + detail);
    }
  }
}
