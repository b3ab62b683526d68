package io.distric.architecture.planted.workflow.decide.draft;

import io.distric.architecture.planted.workflow.decide.legacy.OldRules;

/** Violation: the draft names the old rules, which are also in a higher layer. */
public final class DraftUsesLegacy {
  final OldRules bad = new OldRules();
}
