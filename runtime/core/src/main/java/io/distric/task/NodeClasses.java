package io.distric.task;

/**
 * The classes of the node that a plugin can use. The node has only a part of Bouncy Castle, which
 * would not fit the other parts of a plugin's own copy. Thread-safe.
 */
final class NodeClasses extends ClassLoader {

  NodeClasses(ClassLoader node) {
    super("node", node);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith("org.bouncycastle.")) {
      throw new ClassNotFoundException(name);
    }
    return getParent().loadClass(name);
  }
}
