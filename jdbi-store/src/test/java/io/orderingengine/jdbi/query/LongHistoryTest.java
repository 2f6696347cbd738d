package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests that the queries for an order's balance entries have no row limit. */
@Tag("everything")
final class LongHistoryTest {
  private static final int REFUNDS = OrderingStore.MAX_IDS;

  @OnEachDatabase
  void everyBalanceEntryOfAnOrderIsRead(DatabaseKind kind) {
    try (TestDatabase database = kind.take();
        var shop = new MugShopFixture(database.open())) {
      OrderRow order = MugShopFixture.orders(shop.store).get(0);
      Instant time = order.modifiedAt();
      long first = shop.store.reserveIds(REFUNDS);
      Changes.Builder refunds = Changes.builder();
      for (long id = first; id < first + REFUNDS; id++) {
        refunds.insert(
            Table.BALANCE_HISTORIES,
            new BalanceHistoryRow(
                id, order.userId(), null, 1, BalanceEntryType.REFUND, time, order.id(), null));
      }
      shop.store.commit(refunds.build());

      StoreQueries queries = shop.store.queries();
      int withPayment = REFUNDS + 1;
      assertThat(queries.balanceHistory(order.userId(), order.id(), Instant.EPOCH, time).size())
          .isEqualTo(withPayment);
      assertThat(queries.balanceEntriesOf(List.of(order), row -> Instant.EPOCH).size())
          .isEqualTo(withPayment);
    }
  }
}
