package io.distric.placement;

import io.distric.command.TaskOwners;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The built-in task types that get no tasks, mainly because a worker has replaced them by a type of
 * its own. They stay hidden when that worker leaves, so that its tasks wait for it. Confined to its
 * owner's context.
 */
final class HiddenTypes {

  private static final Logger LOG = LoggerFactory.getLogger(HiddenTypes.class);

  /** Far more than there are built-in types. Workers choose the names that they report. */
  private static final int NAMES_MAX = 1000;

  private final Set<String> names = new HashSet<>();
  private Set<String> withheld = Set.of();

  /** Returns the names of built-in types that workers have offered as types of their own. */
  Set<String> replaced() {
    return Set.copyOf(names);
  }

  /** Hides the built-in types with these names too, in place of those of the last call. */
  void withhold(Set<String> types, Collection<WorkerSession> sessions) {
    Set<String> changed = new HashSet<>(withheld);
    changed.addAll(types);
    withheld = Set.copyOf(types);
    changed.forEach(name -> update(name, sessions));
  }

  /** Forgets the workers that have replaced a type and have left. */
  void forget(String name, Collection<WorkerSession> sessions) {
    if (sessions.stream().noneMatch(session -> replaces(session, name)) && names.remove(name)) {
      update(name, sessions);
    }
  }

  private static boolean replaces(WorkerSession session, String name) {
    WorkerSession.Type type = session.types.get(name);
    return type != null && type.offered && !type.hideable;
  }

  /** Hides the built-in type with a name in all sessions, if a session has its own. */
  void update(String name, Collection<WorkerSession> sessions) {
    boolean builtIn = TaskOwners.ALL.contains(name);
    String owner = null;
    for (WorkerSession session : sessions) {
      WorkerSession.Type type = session.types.get(name);
      builtIn |= type != null && type.hideable;
      owner = replaces(session, name) ? session.worker : owner;
    }
    if (!builtIn) {
      return;
    }
    if (owner != null && names.size() < NAMES_MAX && names.add(name)) {
      LOG.info("The task type '{}' of worker '{}' hides the built-in one", name, owner);
    }
    boolean hidden = owner != null || names.contains(name) || withheld.contains(name);
    for (WorkerSession session : sessions) {
      WorkerSession.Type type = session.types.get(name);
      if (type != null) {
        type.hidden = hidden && type.hideable;
      }
    }
  }
}
