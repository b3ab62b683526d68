package io.distric.catalog.change.running;

/**
 * Something that the instances of a workflow's version lose.
 *
 * @param what continues the sentence "the change strands 3 instances: "
 * @param remedy what the catalog has to keep for them
 */
record Loss(String what, String remedy) {}
