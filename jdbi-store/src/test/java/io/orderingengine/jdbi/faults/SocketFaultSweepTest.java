package io.orderingengine.jdbi.faults;

import static io.orderingengine.jdbi.faults.SocketFault.IO_EXCEPTION;
import static io.orderingengine.jdbi.faults.SocketFault.OF_SOCKETS;
import static io.orderingengine.jdbi.faults.SocketFault.SENT_TWICE;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.orderingengine.jdbi.faults.VerifiedShop.Call;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Fails the nth socket read or write of a call, for every n and every {@link SocketFault}. After
 * each fault, one commit must fail and one must succeed on the same pool, and the rows must match
 * all answers. On MySQL with a plain URL, no connection may be left with multi-queries on.
 *
 * <p>By default, each test tries a seeded sample. {@code -Dfaults.sample} sets its size, and {@code
 * -Dfaults.seed} selects another sample. {@code -Dfaults.auto-commit=false} turns the pool's
 * autoCommit off.
 */
@Tag("everything")
@Execution(ExecutionMode.CONCURRENT)
class SocketFaultSweepTest {
  private static final int SAMPLE =
      Integer.getInteger("faults.sample", Boolean.getBoolean("tests.full") ? 30 : 15);
  private static final long SEED = Long.getLong("faults.seed", 1);
  private static final Duration HANG = Duration.ofMinutes(1);
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  /** A short timeout, because a driver that is out of step may wait for bytes that never come. */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

  /** Statements that leave rows, an empty result, an update count or an error on the socket. */
  private static final List<String> APPLICATION_STATEMENTS =
      List.of(
          "SELECT id FROM %suser",
          "SELECT id FROM %suser WHERE id = 0",
          "UPDATE %sproduct SET brand = brand",
          "INSERT INTO %1$sproduct SELECT * FROM %1$sproduct");

  private static Map<String, Scenario> inOwnTransactions() {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    for (Call call : Call.values()) {
      scenarios.put(call.name(), (shop, fault) -> fault.during(() -> shop.callAlone(call)));
    }
    return scenarios;
  }

  private static Map<String, Scenario> inJoinedTransactions() {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    for (Call call : Call.values()) {
      scenarios.put(
          call.name(),
          (shop, fault) -> shop.inTransaction(() -> fault.during(() -> shop.call(call))));
    }
    return scenarios;
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void engineRecoversFromFaultInItsOwnTransaction(DatabaseKind kind) throws SQLException {
    sweep(
        kind + ", own",
        () -> new VerifiedShop(kind, 2, DEFAULT_TIMEOUT),
        inOwnTransactions(),
        OF_SOCKETS);
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void applicationTransactionIsCompleteOrLostAfterFault(DatabaseKind kind) throws SQLException {
    sweep(
        kind + ", joined",
        () -> new VerifiedShop(kind, 1, DEFAULT_TIMEOUT),
        inJoinedTransactions(),
        OF_SOCKETS);
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void commitThatIsSentTwiceTakesEffectOnce(DatabaseKind kind) throws SQLException {
    sweep(
        kind + ", own, sent twice",
        () -> new VerifiedShop(kind, 2, DEFAULT_TIMEOUT),
        inOwnTransactions(),
        Set.of(SENT_TWICE));
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void joinedWriteThatIsSentTwiceTakesEffectAtMostOnce(DatabaseKind kind) throws SQLException {
    sweep(
        kind + ", joined, sent twice",
        () -> new VerifiedShop(kind, 1, DEFAULT_TIMEOUT),
        inJoinedTransactions(),
        Set.of(SENT_TWICE));
  }

  @OnEachDatabase(MARIADB)
  void driverMayReplayOwnTransactions(DatabaseKind kind) throws SQLException {
    sweep(
        "transactionReplay, own",
        () -> replayingShop(2),
        inOwnTransactions(),
        Set.of(IO_EXCEPTION));
  }

  @OnEachDatabase(MARIADB)
  void driverMayReplayJoinedTransactions(DatabaseKind kind) throws SQLException {
    sweep(
        "transactionReplay, joined",
        () -> replayingShop(1),
        inJoinedTransactions(),
        Set.of(IO_EXCEPTION));
  }

  private static VerifiedShop replayingShop(int poolSize) {
    String url =
        MARIADB.url().replace("mariadb://", "mariadb:sequential://") + "&transactionReplay=true";
    return new VerifiedShop(MARIADB, url, poolSize, DEFAULT_TIMEOUT);
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void answersAreRightAfterFaultInApplicationStatement(DatabaseKind kind) throws SQLException {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    for (Call call : Call.values()) {
      for (String sql : APPLICATION_STATEMENTS) {
        scenarios.put(
            call + " after " + sql,
            (shop, fault) -> {
              shop.runApplicationStatement(sql, fault::arm);
              fault.disarm();
              shop.callAlone(call);
            });
      }
      scenarios.put(
          "joined " + call + " after an update",
          (shop, fault) ->
              shop.inTransaction(
                  () -> {
                    shop.runApplicationStatement(APPLICATION_STATEMENTS.get(2), fault::arm);
                    fault.disarm();
                    shop.call(call);
                  }));
    }
    sweep(
        kind + ", shared pool",
        () -> new VerifiedShop(kind, 1, SHORT_TIMEOUT),
        scenarios,
        OF_SOCKETS);
  }

  @FunctionalInterface
  private interface Scenario {
    void run(VerifiedShop shop, Injection fault) throws SQLException;
  }

  private record FaultPoint(String scenario, int n, SocketFault fault) {}

  /** One fault, which a scenario arms and disarms. */
  private static final class Injection {
    private final FaultySockets sockets;
    private final FaultPoint point;
    private int operations;

    Injection(VerifiedShop shop, FaultPoint point) {
      sockets = shop.sockets;
      this.point = point;
    }

    void arm() {
      sockets.arm(point.n(), point.fault());
    }

    void disarm() {
      operations = point.n() - sockets.disarm();
      var unused = Thread.interrupted();
    }

    void during(Runnable work) {
      arm();
      try {
        work.run();
      } finally {
        disarm();
      }
    }
  }

  private static void sweep(
      String name,
      Supplier<VerifiedShop> shops,
      Map<String, Scenario> scenarios,
      Set<SocketFault> faults)
      throws SQLException {
    VerifiedShop shop = shops.get();
    List<FaultPoint> points = faultPoints(shop, scenarios, faults);
    List<FaultPoint> sample = points.subList(0, Math.min(SAMPLE, points.size()));
    List<FaultPoint> findings = new ArrayList<>();
    int raised = 0;
    for (FaultPoint point : sample) {
      var fault = new Injection(shop, point);
      try {
        check(shop, scenarios.get(point.scenario()), fault);
      } catch (Exception | Error finding) {
        findings.add(point);
        System.out.println(name + ", " + point + ": " + finding.toString().replace('\n', ' '));
        shop = shops.get(); // the old shop is abandoned, because closing it could hang too
      }
      raised += fault.operations == point.n() ? 1 : 0;
    }
    shop.close();
    System.out.printf(
        "%s: %s of %s fault points raised, %s findings%n",
        name, raised, points.size(), findings.size());
    assertThat(findings).as("findings with -Dfaults.seed=" + SEED).isEmpty();
    assertThat(raised).as("raised faults").isGreaterThan(sample.size() / 2);
  }

  /** Counts each scenario's reads and writes, and returns all fault points in random order. */
  private static List<FaultPoint> faultPoints(
      VerifiedShop shop, Map<String, Scenario> scenarios, Set<SocketFault> faults)
      throws SQLException {
    List<FaultPoint> points = new ArrayList<>();
    for (String name : scenarios.keySet()) {
      var counter =
          new Injection(shop, new FaultPoint(name, Integer.MAX_VALUE, Collections.min(faults)));
      int operations = 0;
      for (int run = 0; run < 3; run++) { // the number of reads depends on when packets arrive
        scenarios.get(name).run(shop, counter);
        operations = Math.max(operations, counter.operations);
      }
      for (int n = 1; n <= operations; n++) {
        for (SocketFault fault : EnumSet.copyOf(faults)) {
          points.add(new FaultPoint(name, n, fault));
        }
      }
    }
    Collections.shuffle(points, new Random(SEED));
    return points;
  }

  private static void check(VerifiedShop shop, Scenario scenario, Injection fault) {
    assertTimeoutPreemptively(
        HANG,
        () -> {
          scenario.run(shop, fault);
          shop.assertMultiQueriesAreOff();
          shop.call(Call.REJECTED_CHECKOUT);
          shop.call(Call.CHECKOUT);
          shop.assertRowsMatchAnswers();
        });
  }
}
