package io.distric.verticle.running;

import io.distric.verticle.route.Routes;
import java.util.List;

/**
 * The entry class of a package with one subject, such as bulk actions. Its constructor gets the
 * running namespace, and starts the jobs of the subject.
 */
public interface Subject {

  /** Creates the routes. It is called once, and all event loops share the result. */
  List<Routes> routes();
}
