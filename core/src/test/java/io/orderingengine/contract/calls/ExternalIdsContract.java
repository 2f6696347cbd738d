package io.orderingengine.contract.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests changed external ids. */
abstract class ExternalIdsContract extends StoreContract {
  private static final int CALLERS = 8;

  @ParameterizedTest
  @EnumSource
  void changedIdIsFoundAndOldIdIsFree(ExternalIdOwner owner) {
    long id = owner.add(engine, null).orElseThrow();
    String old = "unused";
    for (String next : List.of("sku", "SKU", "SKU ", "머그 '?' \\ d.id 🎁", "x".repeat(255))) {
      assertThat(owner.change(engine, id, next).orElseThrow()).contains(next);
      assertThat(owner.find(engine, next)).contains(id);
      assertThat(owner.find(engine, old)).isEmpty();
      old = next;
    }
    assertThat(owner.change(engine, id, null).orElseThrow()).isEmpty();
    reopen();
    long successor = owner.add(engine, old).orElseThrow();
    assertThat(owner.find(engine, old)).contains(successor);
  }

  @ParameterizedTest
  @EnumSource
  void takenIdCanBeMovedAfterClearingIt(ExternalIdOwner owner) {
    long holder = owner.add(engine, "a").orElseThrow();
    long id = owner.add(engine, "b").orElseThrow();
    String type = owner.name().toLowerCase(Locale.ROOT);
    assertRejected(() -> owner.change(engine, id, "a"), new ExternalIdTaken("a", type, holder));

    owner.change(engine, holder, null).orElseThrow();
    owner.change(engine, id, "a").orElseThrow();
    assertRejected(() -> owner.add(engine, "a"), new ExternalIdTaken("a", type, id));
  }

  @ParameterizedTest
  @EnumSource
  void changeEmitsOneEventAndRepeatingItWritesNothing(ExternalIdOwner owner) {
    long id = owner.add(engine, "a").orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    owner.change(engine, id, "b").orElseThrow();
    List<Row> changed = rows();
    assertThat(changed)
        .filteredOn(row -> row instanceof EventRow && row.createdAt().isAfter(START))
        .hasSize(1);

    clock.advance(Duration.ofSeconds(1));
    assertThat(owner.change(engine, id, "b").orElseThrow()).contains("b");
    assertThat(rows()).isEqualTo(changed);
  }

  @ParameterizedTest
  @EnumSource
  void badInputChangesNothing(ExternalIdOwner owner) {
    long id = owner.add(engine, "a").orElseThrow();
    assertBadArgument(() -> owner.change(engine, id, "").orElseThrow(), "externalId", "externalId");
    assertBadArgument(
        () -> owner.change(engine, id, "x".repeat(256)).orElseThrow(), "externalId", "255");
    assertThat(owner.change(engine, id + 999, "a").rejection().orElseThrow().code())
        .endsWith(owner + "_NOT_FOUND");
  }

  @ParameterizedTest
  @EnumSource
  void emptyWrapperChangesAnId(ExternalIdOwner owner) {
    long id = owner.add(engine, "a").orElseThrow();
    try (OrderingEngine wrapped = engine(new ForwardingStore(fixture.open()) {}, clock)) {
      owner.change(wrapped, id, "b").orElseThrow();
    }
    assertThat(owner.find(engine, "b")).contains(id);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("storage")
  void oneOfManyClaimsWins(ExternalIdOwner owner) {
    List<Long> ids =
        IntStream.range(0, CALLERS)
            .mapToObj(i -> owner.add(engine, "old" + i).orElseThrow())
            .toList();
    List<Outcome<?>> outcomes;
    try (OrderingEngine other = engine(fixture.open(), clock)) {
      outcomes =
          ConcurrentCallers.run(
              CALLERS, i -> owner.change(i % 2 == 0 ? engine : other, ids.get(i), "new"));
    }
    reopen();
    assertThat(outcomes).filteredOn(Outcome::isAccepted).hasSize(1);
    for (int i = 0; i < CALLERS; i++) {
      assertThat(owner.find(engine, outcomes.get(i).isAccepted() ? "new" : "old" + i))
          .contains(ids.get(i));
    }
  }

  @ParameterizedTest
  @EnumSource
  void overtakenChangeIsDecidedAgain(ExternalIdOwner owner) {
    long id = owner.add(engine, "a").orElseThrow();
    var interleaving = new InterleavingStore(fixture.open());
    try (OrderingEngine slow = engine(interleaving, clock)) {
      interleaving.beforeNextCommit(() -> owner.add(engine, "b").orElseThrow());
      assertThat(owner.change(slow, id, "b").rejection()).containsInstanceOf(ExternalIdTaken.class);

      interleaving.beforeNextCommit(() -> owner.change(engine, id, "c").orElseThrow());
      assertThat(owner.add(slow, "c").rejection()).containsInstanceOf(ExternalIdTaken.class);

      interleaving.beforeNextCommit(() -> owner.change(engine, id, "d").orElseThrow());
      owner.change(slow, id, "e").orElseThrow();
    }
    assertThat(List.of("a", "c", "d")).allMatch(old -> owner.find(engine, old).isEmpty());
    assertThat(owner.find(engine, "e")).contains(id);
  }

  @Test
  void productIsNotReturnedForAnIdThatItHasJustLost() {
    long id = ExternalIdOwner.PRODUCT.add(engine, "a").orElseThrow();
    var interleaving = new InterleavingStore(fixture.open());
    try (OrderingEngine slow = engine(interleaving, clock)) {
      interleaving.beforeNextQuery(
          "product", () -> ExternalIdOwner.PRODUCT.change(engine, id, "b").orElseThrow());
      assertThat(slow.catalog().findByExternalId("a")).isEmpty();
    }
  }

  @Test
  void cachedRowNeitherRestoresNorHidesAnId() {
    UserId ada = user(100);
    ProductOptionId mug = option(10, 5);
    try (OrderingEngine other = engine(fixture.open(), clock)) {
      other.catalog().changeOptionExternalId(mug, "a").orElseThrow();
      engine.orders().checkout(cart(ada, mug, 1)).orElseThrow();
      assertThat(other.catalog().findOptionByExternalId("a").orElseThrow().stock()).isEqualTo(4);

      engine.catalog().changeOptionExternalId(mug, null).orElseThrow();
      assertThat(other.catalog().changePrice(mug, Money.of(20)).orElseThrow().externalId())
          .isNull();
    }
  }

  @Test
  @Tag("storage")
  void onlyUpdatesThatReplaceTheKeyCheckAndWriteIt() {
    ProductRow first = productRow("a");
    ProductRow second = productRow("b");
    store.commit(replacing(first, "c").build());
    assertThatThrownBy(() -> store.commit(replacing(first, "d").build()))
        .isInstanceOf(StoreGuardException.class);

    store.commit(replacing(second, "e").update(Table.PRODUCTS, first, first).build());
    assertThat(StoreInvariants.rows(store.queries(), Table.PRODUCTS))
        .map(ProductRow::externalId)
        .containsExactly("c", "e");
  }

  private ProductRow productRow(String externalId) {
    return store
        .queries()
        .find(Table.PRODUCTS, ExternalIdOwner.PRODUCT.add(engine, externalId).orElseThrow());
  }

  private static Changes.Builder replacing(ProductRow row, String externalId) {
    var after = new ProductRow(row.id(), row.brand(), row.name(), externalId, START, START);
    return Changes.builder().update(Table.PRODUCTS, row, after);
  }

  @Test
  void keyedRetryOfAddReturnsTheChangedProduct() {
    NewProduct mug = NewProduct.named("Mug", Money.of(10), 5).externalId("a");
    Product added = engine.catalog().add(mug, "key").orElseThrow();
    Product changed = engine.catalog().changeExternalId(added.id(), "b").orElseThrow();
    assertThat(engine.catalog().add(mug, "key").orElseThrow()).isEqualTo(changed);
    assertThat(engine.catalog().add(mug).orElseThrow().id()).isNotEqualTo(added.id());
  }

  @Test
  void orderKeepsItsOptionAndCouponWhenTheirIdsAreReused() {
    UserId ada = user(100);
    NewProduct mug =
        NewProduct.of("Acme", "Mug")
            .option(NewProductOption.of("red", Money.of(10), 5).externalId("SKU"));
    NewCoupon sale = NewCoupon.of(Money.of(3), 1).externalId("SALE");
    ProductOptionId wrong = engine.catalog().add(mug).orElseThrow().onlyOption().id();
    CouponId lastYear = engine.coupons().create(sale).orElseThrow().id();
    IssuedCouponId issued = engine.coupons().issue(lastYear, ada).orElseThrow().id();
    Order order = engine.orders().checkout(cart(ada, wrong, 2).coupon(issued)).orElseThrow();

    engine.catalog().changeOptionExternalId(wrong, null).orElseThrow();
    engine.coupons().changeExternalId(lastYear, "SALE-OLD").orElseThrow();
    ProductOptionId right = engine.catalog().add(mug).orElseThrow().onlyOption().id();
    engine.coupons().issue(engine.coupons().create(sale).orElseThrow().id(), ada).orElseThrow();

    assertThat(engine.orders().find(order.id())).contains(order);
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(List.of(stock(wrong), stock(right), balance(ada))).containsExactly(5L, 5L, 100L);
  }
}
