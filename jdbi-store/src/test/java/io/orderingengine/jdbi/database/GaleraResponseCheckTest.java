package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the store does not treat a commit as successful if Galera replies with the response to
 * an earlier statement. A single MariaDB server simulates the cluster, and a proxy replaces one
 * commit with another statement.
 */
@Tag("everything")
class GaleraResponseCheckTest {
  private final AtomicReference<String> nextCommit = new AtomicReference<>();

  @ParameterizedTest
  @ValueSource(strings = {"DO 0", "SELECT 0"})
  void commitWithMismatchedResponseIsRetried(String otherStatement) {
    DataSource database = MariaDbServer.NEWEST.dataSource();
    String prefix = TestDatabase.newPrefix();
    Schema.in(database).tablePrefix(prefix).migrate();
    JdbiStore store =
        JdbiStore.of(rewriting(DataSource.class, database)).tablePrefix(prefix).build();
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
      nextCommit.set(otherStatement);
      User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();

      assertThat(nextCommit).as("the commit was replaced").hasNullValue();
      assertThat(engine.users().find(ada.id())).contains(ada);
    }
  }

  private String rewrite(String sql) {
    if (sql.contains("'WSREP_ON'")) {
      return "SELECT 'ON'";
    }
    String other =
        sql.contains("user (") && sql.contains("COMMIT;") ? nextCommit.getAndSet(null) : null;
    return other == null ? sql : other;
  }

  /**
   * Returns a proxy that applies {@link #rewrite} to SQL arguments. The connections and statements
   * that it returns are proxied in the same way.
   */
  private <T> T rewriting(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof String sql) {
                arguments[0] = rewrite(sql);
              }
              try {
                Object result = method.invoke(target, arguments);
                Class<?> returned = method.getReturnType();
                return returned == Connection.class || returned == Statement.class
                    ? rewriting(returned, result)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
