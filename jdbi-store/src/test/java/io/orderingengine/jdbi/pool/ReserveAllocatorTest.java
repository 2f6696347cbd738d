package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.Waits;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a reserve that holds a whole pool of four connections, of which two run queries. */
class ReserveAllocatorTest {
  private static final int POOL_SIZE = 4;
  private static final Duration EXTRA_HOLD = Duration.ofMillis(100);

  private final ReserveAllocator allocator =
      new ReserveAllocator(new PoolInfo("pool", POOL_SIZE, /* mayBeEmpty= */ false));
  private final List<BorrowedConnection> returned = new ArrayList<>();

  @BeforeEach
  void takeWholePool() {
    List<BorrowedConnection> all = new ArrayList<>();
    for (int i = 0; i < POOL_SIZE; i++) {
      allocator.request(
          i < 2 ? ConnectionPurpose.COMMAND : ConnectionPurpose.QUERY, new CompletableFuture<>());
      all.add(lendNewConnection());
    }
    all.subList(0, 2).forEach(ofCommand -> allocator.release(ofCommand.connection));
    Waits.await("the idle connections may be returned")
        .until(() -> all.get(1).isOlderThan(EXTRA_HOLD.toNanos()));
  }

  /** Offers connections until one is lent, because a stalled test can let a connection age. */
  private BorrowedConnection lendNewConnection() {
    BorrowedConnection borrowed;
    do {
      borrowed =
          new BorrowedConnection(JdbcProxy.of(Connection.class, null, (method, proceed) -> false));
      var unused = allocator.planBorrows(/* isRenewalDue= */ false);
      allocator.borrowSucceeded(borrowed);
      unused = allocator.rebalance(new ArrayList<>());
    } while (!borrowed.wasUsed);
    return borrowed;
  }

  @Test
  void connectionReturnsToTheApplicationInsteadOfServingTheNextQuery() {
    var query = new CompletableFuture<Connection>();
    allocator.request(ConnectionPurpose.QUERY, query);

    var unused = allocator.rebalance(returned);

    assertThat(returned).hasSize(1);
    assertThat(query.isDone()).isFalse();
  }

  @Test
  void reserveStaysCompleteIfNoQueryWaits() {
    var unused = allocator.rebalance(returned);

    assertThat(returned).isEmpty();
  }
}
