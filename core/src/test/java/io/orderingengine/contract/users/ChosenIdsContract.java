package io.orderingengine.contract.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests ids that the application assigns, for example to match the ids in its own tables. */
abstract class ChosenIdsContract extends StoreContract {
  /** Includes a 61-bit id, the size of time-based ids such as Snowflake's. */
  private static final List<Long> IDS = List.of(2L, 70_000L, 1L << 60);

  private static final Money PRICE = Money.of(10);

  private static NewProduct mug(long product, long option) {
    NewProductOption red = NewProductOption.of("red", PRICE, 5).id(ProductOptionId.of(option));
    return NewProduct.of("Acme", "Mug").id(ProductId.of(product)).option(red);
  }

  @Test
  void rowsInDifferentTablesCanShareAnId() {
    for (long id : IDS) {
      UserId ada = UserId.of(id);
      NewUser user = NewUser.named("Ada").id(ada).openingBalance(Money.of(100));
      assertThat(engine.users().register(user).orElseThrow().id()).isEqualTo(ada);
      assertThat(engine.catalog().add(mug(id, id)).orElseThrow().id().value()).isEqualTo(id);
      NewCoupon one = NewCoupon.of(Money.of(1), 1).id(CouponId.of(id));
      assertThat(engine.coupons().create(one).orElseThrow().id().value()).isEqualTo(id);
    }
    reopen();
    for (long id : IDS) {
      UserId ada = UserId.of(id);
      ProductOptionId red = ProductOptionId.of(id);
      IssuedCouponId coupon = engine.coupons().issue(CouponId.of(id), ada).orElseThrow().id();
      Order order = engine.orders().checkout(cart(ada, red, 2).coupon(coupon)).orElseThrow();
      assertThat(engine.orders().find(order.id())).contains(order);
      assertThat(balance(ada)).isEqualTo(81);
      assertThat(stock(red)).isEqualTo(3);
    }
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void concurrentRegistrationsWithSameIdCreateOneUser() {
    NewUser user = NewUser.named("Ada").id(UserId.of(17)).openingBalance(Money.of(5));
    List<User> users = ConcurrentCallers.run(16, i -> engine.users().register(user).orElseThrow());
    assertThat(users).containsOnly(users.get(0));
    assertThat(balance(UserId.of(17))).isEqualTo(5);
  }

  @Test
  void duplicateIdIsRejected() {
    engine.catalog().add(mug(17, 18)).orElseThrow();
    NewCoupon coupon = NewCoupon.of(Money.of(1), 1).id(CouponId.of(17));
    engine.coupons().create(coupon).orElseThrow();
    assertRejected(
        () -> engine.catalog().add(mug(17, 19)), new ExternalIdTaken("17", "product", 17));
    assertRejected(
        () -> engine.catalog().add(mug(19, 18)), new ExternalIdTaken("18", "option", 18));
    assertRejected(
        () -> engine.catalog().addOption(ProductId.of(17), mug(1, 18).options().get(0)),
        new ExternalIdTaken("18", "option", 18));
    assertRejected(() -> engine.coupons().create(coupon), new ExternalIdTaken("17", "coupon", 17));

    NewUser ada = NewUser.named("Ada").id(UserId.of(17));
    User first = engine.users().register(ada).orElseThrow();
    assertThat(engine.users().register(ada).orElseThrow()).isEqualTo(first);
    NewUser other = ada.email("eve@example.com");
    assertRejected(() -> engine.users().register(other), new ExternalIdTaken("17", "user", 17));
  }

  @Test
  void sameKeyWithDifferentUserIdIsRejected() {
    NewUser ada = NewUser.named("Ada");
    engine.users().register(ada.id(UserId.of(17)), "form-1").orElseThrow();
    assertRejected(
        () -> engine.users().register(ada.id(UserId.of(18)), "form-1"), new KeyReused("form-1"));
  }

  /** The application takes the next 60 ids before the engine can generate them. */
  @Test
  void engineDoesNotGenerateIdsThatApplicationHasUsed() {
    long next = user(0).value() + 1;
    LongStream.range(next, next + 60)
        .mapToObj(id -> NewUser.named("Ada").id(UserId.of(id)))
        .forEach(user -> engine.users().register(user).orElseThrow());
    assertThat(user(0).value()).isGreaterThan(next + 59);
    reopen();
    assertThat(user(0).value()).isGreaterThan(next + 59);
  }
}
