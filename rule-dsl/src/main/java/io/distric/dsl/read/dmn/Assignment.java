package io.distric.dsl.read.dmn;

/**
 * The effect of a decision on the variables of Camunda 7. Later decisions read its outputs by their
 * names, and an output without a value leaves its variable as it is.
 */
interface Assignment {

  /** Returns a variable after the decision; the same object if it has no such output. */
  Term after(String name, Term before) throws DmnRefusal;
}
