package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class MigrationSupportTest {
  @Test
  void unknownDatabaseIsRejected() {
    var unknown =
        (Database)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Database.class},
                (proxy, method, arguments) -> "unknown");
    assertThatThrownBy(() -> MigrationSupport.of(unknown))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no migrations for");
  }
}
