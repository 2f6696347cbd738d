package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Tests SKUs that another process has changed since the transaction took its snapshot. */
@Tag("everything")
class StaleExternalIdTest {
  private TransactionalShopFixture shop;
  private ProductOptionId mug;
  private ProductOptionId cup;

  private void open(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    mug = shop.option(1).id();
    cup = shop.option(1).id();
    otherChanges(mug, "a");
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private void otherChanges(ProductOptionId id, String sku) {
    shop.otherProcess.catalog().changeOptionExternalId(id, sku).orElseThrow();
  }

  private Outcome<ProductOption> change(ProductOptionId id, String sku) {
    return shop.engine.catalog().changeOptionExternalId(id, sku);
  }

  private Optional<ProductOptionId> holderOf(String sku) {
    return shop.engine.catalog().findOptionByExternalId(sku).map(ProductOption::id);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void newlyTakenSkuIsRejected(DatabaseKind kind) {
    open(kind);
    assertThat(shop.after(() -> otherChanges(mug, "b"), () -> change(cup, "b")).rejection())
        .contains(new ExternalIdTaken("b", "option", mug.value()));
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void newlyFreedSkuCanBeTakenTwice(DatabaseKind kind) {
    open(kind);
    Outcome<ProductOption> repeated =
        shop.after(
            () -> otherChanges(mug, null),
            () -> {
              change(cup, "a").orElseThrow();
              assertThat(holderOf("a")).as("the snapshot has both holders").isPresent();
              return change(cup, "a");
            });
    assertThat(repeated.orElseThrow().externalId()).isEqualTo("a");
    assertThat(holderOf("a")).contains(cup);
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void skuOfTheSnapshotIsRestored(DatabaseKind kind) {
    open(kind);
    shop.after(() -> otherChanges(mug, "b"), () -> change(mug, "a")).orElseThrow();
    assertThat(holderOf("a")).contains(mug);
    assertThat(holderOf("b")).isEmpty();
  }
}
