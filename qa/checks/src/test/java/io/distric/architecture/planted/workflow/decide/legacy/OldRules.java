package io.distric.architecture.planted.workflow.decide.legacy;

/** Stands for the rules of instances without a record. */
public final class OldRules {}
