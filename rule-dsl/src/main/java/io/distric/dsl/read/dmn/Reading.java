package io.distric.dsl.read.dmn;

import io.distric.dsl.feel.DmnEngine;

/**
 * One way to translate a file.
 *
 * @param engine decides which expressions are valid, and what they mean
 * @param tableEngine decides on defaults, lists of values, empty outputs and hit policies
 * @param onlyLevel7 whether texts are split into names and symbols as level 7 does, which knows no
 *     lists, contexts or dates
 */
record Reading(DmnEngine engine, DmnEngine tableEngine, boolean onlyLevel7) {

  /** Accepts names such as {@code @type}, which stored files can have. */
  static final Reading LEVEL_7 = new Reading(DmnEngine.STANDARD, DmnEngine.STANDARD, true);

  static Reading of(DmnEngine engine) {
    return new Reading(engine, engine, false);
  }

  /** Takes only the expressions from an engine, and the rest from the standard. */
  static Reading mixed(DmnEngine engine) {
    return new Reading(engine, DmnEngine.STANDARD, false);
  }

  boolean isMixed() {
    return engine != tableEngine;
  }
}
