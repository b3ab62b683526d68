package io.distric.verticle.link.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewcomersTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "listed,                     n1:9090, n1:7600, '',      true",
    "answers at its name,        n2:9090, n2:7600, n2:9090, true",
    "only states the name,       n2:9090, n2:7600, '',      false",
    "answers at another name,    n2:9090, n2:7600, w1:9090, false",
    "wants the logs elsewhere,   n2:9090, w1:7600, n2:9090, false",
    "has another name,           w1:9090, w1:7600, w1:9090, false",
    "has another port,           n2:9091, n2:7600, n2:9091, false",
    "does not know its name yet, '',      n2:7600, '',      false"
  })
  void shouldAdmitOnlyACoordinatorThatAnswersAtAnAdmittedName(
      String name, String address, String raftAddress, String reachedAt, boolean expected) {
    // given
    Newcomers newcomers = admitting("n2:9090,n3:9090");

    // when
    newcomers.follow(node -> reachedAt);

    // then
    assertEquals(expected, newcomers.mayJoin("new", address, raftAddress), name);
  }

  @Test
  void shouldNeedAnOperatorWithoutTheSetting() {
    // given
    Newcomers newcomers = admitting("");
    newcomers.follow(node -> "n2:9090");
    assertFalse(newcomers.mayJoin("n2", "n2:9090", "n2:7600"));

    // when
    newcomers.allow("n2");

    // then
    assertTrue(newcomers.mayJoin("n2", "n2:9090", "n2:7600"));
  }

  private static Newcomers admitting(String addresses) {
    var settings = Map.of("cluster.coordinators", "n1:9090", "cluster.admit", addresses);
    return new Newcomers(ConfigLoader.with(settings).cluster());
  }
}
