package io.distric.verticle.route;

/** The handlers of some operations of the HTTP API. All event loops share one object. */
@FunctionalInterface
public interface Routes {

  /** Names the handler of each operation. Each event loop calls this once, when it starts. */
  void bind(Handlers handlers);
}
