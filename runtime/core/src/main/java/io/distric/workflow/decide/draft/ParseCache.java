package io.distric.workflow.decide.draft;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/**
 * Remembers the last large JSON texts that were parsed. The elements of a {@code foreach} often
 * read the same large input, one after the other. Confined to the apply thread.
 */
public final class ParseCache implements WorkflowLanguage {

  private static final int BYTES_MIN = 4096;
  private static final int ENTRIES_MAX = 8;

  private final WorkflowLanguage language;
  private final ArrayDeque<Parsed> recent = new ArrayDeque<>();

  /**
   * A parsed text.
   *
   * @param json the text, which never changes
   * @param value its value; released when memory is short
   */
  private record Parsed(byte[] json, SoftReference<Value> value) {}

  public ParseCache(WorkflowLanguage language) {
    this.language = language;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // comparing the content would take as long as parsing it
  public Value parse(byte[] json) {
    if (json.length < BYTES_MIN) {
      return language.parse(json);
    }
    for (Parsed parsed : recent) {
      Value value = parsed.json == json ? parsed.value.get() : null;
      if (value != null) {
        return value;
      }
    }
    Value value = language.parse(json);
    recent.addFirst(new Parsed(json, new SoftReference<>(value)));
    if (recent.size() > ENTRIES_MAX) {
      recent.removeLast();
    }
    return value;
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return language.read(definition);
  }

  @Override
  public WorkflowPlan plan(Entry.Definition definition, int level, Supplier<WorkflowPlan> build) {
    return language.plan(definition, level, build);
  }
}
