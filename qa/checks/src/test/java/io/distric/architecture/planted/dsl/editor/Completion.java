package io.distric.architecture.planted.dsl.editor;

/** A class of the editor. */
public final class Completion {}
