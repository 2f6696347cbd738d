package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;

/** Tests what balances.md says about fresh reads, at each database's default isolation level. */
class DailyLimitRecipeTest {
  private static final LocalDate MONDAY = LocalDate.of(2026, 3, 2);
  private static final Money LIMIT = Money.of(100);

  private TestDatabase tables;
  private Jdbi jdbi;
  private OrderingEngine engine;
  private UserId ada;

  /** Tops up a balance, or rolls back if the day's top-ups exceed the limit. */
  void topUp(UserId userId, Money amount, LocalDate today, Money limit, String key) {
    String add =
        "UPDATE customer SET day_sum = CASE WHEN sum_date < :today THEN 0 ELSE day_sum END + :more,"
            + " sum_date = GREATEST(sum_date, :today) WHERE user_id = :id";
    String sum = "SELECT day_sum FROM customer WHERE user_id = ?";
    jdbi.useTransaction(
        handle -> {
          Outcome<Balance> outcome = engine.balances().topUp(userId, amount, key);
          outcome.orElseThrow();
          if (!outcome.wasReplayed()) {
            var update = handle.createUpdate(add).bind("id", userId.value());
            update.bind("today", today).bind("more", amount.amount()).execute();
            if (handle.select(sum, userId.value()).mapTo(long.class).one() > limit.amount()) {
              throw new IllegalArgumentException("today's top-ups would exceed " + limit);
            }
          }
        });
  }

  @OnEachDatabase
  void limitHoldsAlthoughTheSnapshotMissesAConcurrentTopUp(DatabaseKind kind) {
    open(kind);
    Runnable second = () -> topUp(ada, Money.of(60), MONDAY, LIMIT, "second");
    assertThatThrownBy(() -> afterConcurrentTopUp(second)).hasMessageContaining("exceed 100");
    topUp(ada, Money.of(40), MONDAY, LIMIT, "third");
    topUp(ada, Money.of(60), MONDAY, LIMIT, "first");
    topUp(ada, Money.of(70), MONDAY.plusDays(1), LIMIT, "next day");
    assertThatThrownBy(() -> topUp(ada, Money.of(40), MONDAY, LIMIT, "from before midnight"))
        .hasMessageContaining("exceed 100");
    assertThat(balance()).isEqualTo(170);
  }

  @OnEachDatabase
  void onlyTheBalanceIsFreshAtRepeatableRead(DatabaseKind kind) {
    open(kind);
    boolean readsSnapshot = kind.isMySql() || kind == DatabaseKind.MARIADB;
    afterConcurrentTopUp(
        () -> {
          engine.balances().topUp(ada, Money.of(5)).orElseThrow();
          assertThat(balance()).isEqualTo(65);
          assertThat(engine.balances().history(ada, PageRequest.newestFirst(9)).items())
              .hasSize(readsSnapshot ? 2 : 3);
        });
  }

  /** Runs work in a transaction that has read a row before another one topped up 60. */
  private void afterConcurrentTopUp(Runnable work) {
    jdbi.useTransaction(
        handle -> {
          assertThat(balance()).isZero();
          CompletableFuture.runAsync(
                  () -> topUp(ada, Money.of(60), MONDAY, LIMIT, "first"),
                  task -> new Thread(task).start())
              .join();
          work.run();
        });
  }

  private long balance() {
    return engine.balances().find(ada).orElseThrow().amount().amount();
  }

  private void open(DatabaseKind kind) {
    tables = kind.take();
    String customer = tables.prefix() + "customer";
    jdbi = Jdbi.create(tables.dataSource());
    jdbi.setTemplateEngine((sql, context) -> sql.replace(" customer", " " + customer));
    var store = JdbiStore.of(tables.dataSource()).tablePrefix(tables.prefix()).joining(jdbi);
    engine = OrderingEngine.builder().manualMaintenance().store(store.build()).build();
    ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    execute("CREATE TABLE customer (user_id BIGINT PRIMARY KEY, sum_date DATE, day_sum BIGINT)");
    execute("INSERT INTO customer VALUES (" + ada.value() + ", DATE '2000-01-01', 0)");
  }

  private void execute(String sql) {
    jdbi.useHandle(handle -> handle.execute(sql));
  }

  @AfterEach
  void close() {
    execute("DROP TABLE customer");
    engine.close();
    tables.close();
  }
}
