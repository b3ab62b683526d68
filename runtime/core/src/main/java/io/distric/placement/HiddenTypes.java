package io.distric.placement;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The built-in task types that a worker has replaced by a type of its own. They stay hidden when
 * that worker leaves, so that its tasks wait for it. Confined to its owner's context.
 */
final class HiddenTypes {

  private static final Logger LOG = LoggerFactory.getLogger(HiddenTypes.class);

  /** Far more than there are built-in types. Workers choose the names that they report. */
  private static final int NAMES_MAX = 1000;

  private final Set<String> names = new HashSet<>();

  /** Hides the built-in type with a name in all sessions, if a session has its own. */
  void update(String name, Collection<WorkerSession> sessions) {
    boolean builtIn = false;
    String owner = null;
    for (WorkerSession session : sessions) {
      WorkerSession.Type type = session.types.get(name);
      if (type != null && type.offered) {
        builtIn |= type.hideable;
        owner = type.hideable ? owner : session.worker;
      }
    }
    if (!builtIn) {
      return;
    }
    if (owner != null && names.size() < NAMES_MAX && names.add(name)) {
      LOG.info("The task type '{}' of worker '{}' hides the built-in one", name, owner);
    }
    boolean hidden = owner != null || names.contains(name);
    for (WorkerSession session : sessions) {
      WorkerSession.Type type = session.types.get(name);
      if (type != null) {
        type.hidden = hidden && type.hideable;
      }
    }
  }
}
