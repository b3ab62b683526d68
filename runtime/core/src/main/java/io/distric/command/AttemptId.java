package io.distric.command;

import java.util.UUID;

/** An attempt of a task. Attempts count from 1. */
public record AttemptId(UUID task, int attempt) {}
