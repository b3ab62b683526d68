package io.distric.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Limits the number of classes in a package that all depend on each other, directly or through
 * others. A nested class counts as a part of its top-level class.
 */
final class ClassCycles extends ArchCondition<JavaClass> {

  private final int classesMax;

  /** For each top-level class, the classes that it reaches. */
  private final Map<String, Set<String>> reached = new TreeMap<>();

  private ClassCycles(int classesMax) {
    super("be in cycles of at most " + classesMax + " classes");
    this.classesMax = classesMax;
  }

  static ArchRule atMost(int classesMax, String packageName) {
    return classes()
        .that()
        .resideInAPackage(packageName)
        .should(new ClassCycles(classesMax))
        .because("a reader can understand the classes of a cycle only together");
  }

  @Override
  public void init(Collection<JavaClass> all) {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClass type : all) {
      Set<String> targets = uses.computeIfAbsent(topLevel(type), _ -> new TreeSet<>());
      type.getDirectDependenciesFromSelf()
          .forEach(use -> targets.add(topLevel(use.getTargetClass().getBaseComponentType())));
    }
    uses.keySet().forEach(name -> reached.put(name, reachedFrom(name, uses)));
  }

  private static Set<String> reachedFrom(String start, Map<String, Set<String>> uses) {
    Set<String> found = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String name = open.pop();
      if (uses.containsKey(name) && found.add(name)) {
        open.addAll(uses.get(name));
      }
    }
    return found;
  }

  /** Reports each cycle once, at its first class. */
  @Override
  public void check(JavaClass type, ConditionEvents events) {
    String name = type.getName();
    List<String> cycle =
        reached.getOrDefault(name, Set.of()).stream()
            .filter(other -> reached.getOrDefault(other, Set.of()).contains(name))
            .toList();
    if (cycle.size() > classesMax && cycle.getFirst().equals(name)) {
      String message = cycle.size() + " classes depend on each other: " + cycle;
      events.add(SimpleConditionEvent.violated(type, message));
    }
  }

  private static String topLevel(JavaClass type) {
    return type.getName().replaceFirst("\\$.*", "");
  }
}
