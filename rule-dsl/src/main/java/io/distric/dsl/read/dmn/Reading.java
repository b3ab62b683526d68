package io.distric.dsl.read.dmn;

import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.meaning.Meaning;

/**
 * One way to translate a file.
 *
 * @param engine decides which expressions are valid, and what they mean
 * @param meaning the release whose results the translation gives
 * @param onlyLevel7 whether texts are split into names and symbols as level 7 does, which knows no
 *     lists, contexts or dates
 * @param longForms whether the expressions are those of level 7, also where shorter ones give the
 *     same results
 */
record Reading(DmnEngine engine, Meaning meaning, boolean onlyLevel7, boolean longForms) {

  /** Gives the same expressions as the release of level 7, for each file that it accepts. */
  static final Reading LEVEL_7 = new Reading(DmnEngine.STANDARD, Meaning.LEVEL_7, true, true);

  static Reading of(DmnEngine engine, Meaning meaning) {
    return new Reading(engine, meaning, false, false);
  }

  /** The reading with the same results, whose expressions can be compared with today's. */
  Reading shortened() {
    return new Reading(engine, meaning, onlyLevel7, false);
  }

  /** Whether the results are those of level 7. The releases before it read no DMN files. */
  boolean keepsLevel7() {
    return meaning.isBefore(Meaning.LEVEL_8);
  }

  /** The engine that decides on defaults, lists of values, empty outputs and hit policies. */
  DmnEngine tableEngine() {
    return keepsLevel7() ? DmnEngine.STANDARD : engine;
  }

  /** Whether the time of a date and time keeps its zone. Level 7 has no times. */
  boolean keepsZones() {
    return meaning != Meaning.LEVEL_8;
  }
}
