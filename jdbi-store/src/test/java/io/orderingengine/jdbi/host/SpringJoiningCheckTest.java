package io.orderingengine.jdbi.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceUtils;

/** Tests which joining functions the store accepts, with and without Spring JDBC. */
final class SpringJoiningCheckTest {
  private final DataSource pool = H2Databases.inMemory();

  @Test
  void plainFunctionIsRefusedWithTheRemedies() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JdbiStore.of(pool).joining(() -> DataSourceUtils.getConnection(pool)))
        .withMessageContainingAll("SpringTransactions.of", "joiningJta", "HostConnection.tracking");
  }

  @Test
  void trackingFunctionIsJoined() throws SQLException {
    try (Connection connection = pool.getConnection()) {
      assertJoins(
          JdbiStore.of(pool).joining(HostConnection.tracking(() -> connection)), connection);
    }
  }

  @Test
  void plainFunctionIsJoinedWithoutSpring() throws SQLException {
    ClassLoader original = Thread.currentThread().getContextClassLoader();
    var withoutSpring =
        new ClassLoader(original) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("org.springframework.")) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    try (Connection connection = pool.getConnection()) {
      InvocationHandler calls =
          (self, method, arguments) ->
              method.isDefault() ? InvocationHandler.invokeDefault(self, method) : connection;
      Class<?>[] types = {HostConnection.class};
      var function = (HostConnection) Proxy.newProxyInstance(withoutSpring, types, calls);
      JdbiStoreBuilder builder = JdbiStore.of(pool);
      assertThatIllegalArgumentException().isThrownBy(() -> builder.joining(function));

      Thread.currentThread().setContextClassLoader(withoutSpring);
      assertJoins(builder.joining(function), connection);
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }
  }

  private void assertJoins(JdbiStoreBuilder builder, Connection connection) throws SQLException {
    Schema.in(pool).migrate();
    try (JdbiStore store = builder.build()) {
      assertThat(store.joined()).isNull();
      connection.setAutoCommit(false);
      assertThat(store.joined()).isNotNull();
    }
  }
}
