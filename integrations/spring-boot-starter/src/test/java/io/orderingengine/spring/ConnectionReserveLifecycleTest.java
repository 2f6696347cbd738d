package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.orderingengine.OrderingEngine;
import io.orderingengine.user.NewUser;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.HikariCheckpointRestoreLifecycle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests the connection reserve when Spring stops and restarts the application context, as it does
 * around a CRaC checkpoint.
 */
final class ConnectionReserveLifecycleTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reservedConnectionsAreReleasedOnStopAndReacquiredOnStart(boolean allowSuspension) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    pool.setAllowPoolSuspension(allowSuspension);
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
        .withPropertyValues("ordering-engine.jobs=false")
        .withBean(HikariDataSource.class, () -> pool)
        .withBean(
            HikariCheckpointRestoreLifecycle.class,
            () -> new HikariCheckpointRestoreLifecycle(pool, null))
        .run(
            context -> {
              HikariPoolMXBean connections = pool.getHikariPoolMXBean();
              awaitReserve(connections);
              context.stop();
              assertThat(connections.getActiveConnections()).isZero();
              assertThat(pool.isRunning()).isEqualTo(!allowSuspension);
              context.start();
              awaitReserve(connections);
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              assertThat(engine.users().register(NewUser.named("Ada")).isAccepted()).isTrue();
            });
  }

  private static void awaitReserve(HikariPoolMXBean connections) {
    Waits.await("the reserve is full").until(() -> connections.getActiveConnections() == 2);
  }
}
