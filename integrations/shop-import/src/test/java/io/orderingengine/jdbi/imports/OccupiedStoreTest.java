package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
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

/** A copy refuses a store that has other rows, before it writes anything. */
@Tag("everything")
class OccupiedStoreTest {
  private final OrderingStore store = InMemoryStore.create();

  /** Fails the test at the first write. */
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
  void rowWithAnotherIdIsRefused() throws Exception {
    addProduct(900);
    assertRefused(LampShop.with(), "table product");
  }

  @Test
  void differentRowWithTheSameIdIsRefused() throws Exception {
    addProduct(2);
    assertRefused(LampShop.with(), "product 2");
  }

  @Test
  void rowInTableThatIsNotCopiedIsRefused() throws Exception {
    addProduct(900);
    assertRefused(LampShop.with().only(Table.COUPONS), "table product");
  }

  @Test
  void copyOfOtherOrdersIsRefused() throws Exception {
    ShopImport shop = LampShop.with();
    shop.copyTo(store);
    assertRefused(
        shop.select(Table.ORDERS, "SELECT * FROM orders WHERE id < 3"), "stock_adjustment 2");
  }

  @Test
  void registrationAfterTheCopyIsRefused() throws Exception {
    ShopImport shop = LampShop.with();
    shop.copyTo(store);
    try (var engine = OrderingEngine.builder().store(store).build()) {
      engine.users().register(NewUser.named("Ada")).orElseThrow();
      assertRefused(shop, "table user");
      assertRefused(shop.only(Table.USERS, Table.BALANCES), "table user");
    }
  }

  @Test
  void completeCopyCanBeRepeated() throws Exception {
    ShopImport shop = LampShop.with("UPDATE orders SET order_date = CURRENT_DATE");
    ImportReport first = shop.copyTo(store);
    assertThat(first.audit()).matches(AuditReport::isClean);
    assertThat(shop.copyTo(store)).hasToString(first.toString());
  }

  @Test
  void usersAloneCanJoinAnExistingCatalog() throws Exception {
    addProduct(900);
    LampShop.with().only(Table.USERS).copyTo(store);
    assertThat(store.queries().chunk(Table.USERS, 0, 9))
        .extracting(UserRow::name)
        .containsExactly("Lea", "Tom");
  }
}
