package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.NewUser;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the import rejects a store that contains other data, before writing anything. */
@Tag("everything")
class NonEmptyTargetStoreTest {
  private final OrderingStore store = InMemoryStore.create();

  /** A store that fails the test on any write. */
  private static final class ReadOnlyStore extends ForwardingStore {
    ReadOnlyStore(OrderingStore store) {
      super(store);
    }

    @Override
    public void commit(Changes changes) {
      throw new AssertionError("committed " + changes.inserted());
    }

    @Override
    public void reserveIdsUpTo(long last) {
      throw new AssertionError("reserved ids");
    }
  }

  private void assertRefused(ShopImport shop, String difference) {
    assertThatIllegalStateException()
        .isThrownBy(() -> shop.copyTo(new ReadOnlyStore(store)))
        .withMessageContainingAll("the store has other rows", difference);
  }

  private void addProduct(long id) {
    var product = new ProductRow(id, "", "Mug", null, Instant.EPOCH, Instant.EPOCH);
    store.commit(Changes.builder().insert(Table.PRODUCTS, product).build());
  }

  @Test
  void storeWithUnrelatedRowIsRejected() throws Exception {
    addProduct(900);
    assertRefused(LampShopFixture.with(), "table product");
  }

  @Test
  void importIsRejectedIfStoreHasDifferentRowWithSameId() throws Exception {
    addProduct(2);
    assertRefused(LampShopFixture.with(), "product 2");
  }

  @Test
  void storeWithRowInExcludedTableIsRejected() throws Exception {
    addProduct(900);
    assertRefused(LampShopFixture.with().only(Table.COUPONS), "table product");
  }

  @Test
  void secondImportWithDifferentOrdersIsRejected() throws Exception {
    ShopImport shop = LampShopFixture.with();
    shop.copyTo(store);
    assertRefused(
        shop.select(Table.ORDERS, "SELECT * FROM orders WHERE id < 3"), "stock_adjustment 2");
  }

  @Test
  void secondImportIsRejectedAfterNewUserHasRegistered() throws Exception {
    ShopImport shop = LampShopFixture.with();
    shop.copyTo(store);
    try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      engine.users().register(NewUser.named("Ada")).orElseThrow();
      assertRefused(shop, "table user");
      assertRefused(shop.only(Table.USERS, Table.BALANCES), "table user");
    }
  }

  @Test
  void secondImportDoesNotUndoAChangedExternalId() throws Exception {
    ShopImport shop = LampShopFixture.with();
    shop.copyTo(store);
    try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      engine.catalog().changeExternalId(ProductId.of(2), "corrected").orElseThrow();
      assertRefused(shop, "product 2");
    }
  }

  @Test
  void completedImportCanBeRepeated() throws Exception {
    ShopImport shop = LampShopFixture.with("UPDATE orders SET order_date = CURRENT_DATE");
    ImportReport first = shop.copyTo(store);
    assertThat(first.audit()).matches(AuditReport::isClean);
    assertThat(shop.copyTo(store)).hasToString(first.toString());
  }

  @Test
  void usersCanBeImportedIntoStoreThatHasProducts() throws Exception {
    addProduct(900);
    LampShopFixture.with().only(Table.USERS).copyTo(store);
    assertThat(store.queries().chunk(Table.USERS, 0, 9))
        .extracting(UserRow::name)
        .containsExactly("Lea", "Tom");
  }
}
