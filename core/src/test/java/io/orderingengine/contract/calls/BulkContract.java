package io.orderingengine.contract.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.bulk.BulkCommands;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.SeededBugStore;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@link OrderingEngine#inBulk}. */
@Tag("storage")
abstract class BulkContract extends StoreContract {
  /** More than one commit holds. */
  private static final int MANY = 600;

  private static <I, T> List<Outcome<T>> run(
      OrderingEngine engine, List<I> items, BiFunction<BulkCommands, I, BulkCommand<T>> command) {
    List<I> reported = new ArrayList<>();
    List<Outcome<T>> outcomes = new ArrayList<>();
    engine.inBulk(
        items,
        command,
        (item, outcome) -> {
          reported.add(item);
          outcomes.add(outcome);
        });
    assertThat(reported).as("the reported items").isEqualTo(items);
    return outcomes;
  }

  private static List<String> results(List<? extends Outcome<?>> outcomes) {
    return outcomes.stream()
        .map(each -> each.fold(value -> each.wasReplayed() ? "replayed" : "ok", Rejection::code))
        .toList();
  }

  private static List<Integer> numbers(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  private static NewProduct product(String sku) {
    return NewProduct.of("Acme", "Mug")
        .option(NewProductOption.of("red", Money.of(100), 5).externalId(sku));
  }

  private static BulkCommand<User> register(BulkCommands bulk, int number) {
    return bulk.registerUser(NewUser.named("User " + number), "user-" + number);
  }

  private int count(Table<?> table) {
    return (int) rows().stream().filter(table.rowType()::isInstance).count();
  }

  @Test
  void eachProductHasItsOwnOutcomeAndKey() {
    List<String> lines = List.of("A/1", "/2", "A/3", "B/4", "B/4", "C/4", "D/", "E/5");
    BiFunction<BulkCommands, String, BulkCommand<Product>> add =
        (bulk, line) -> bulk.addProduct(product(line.split("/", -1)[0]), line.split("/", -1)[1]);

    List<Outcome<Product>> first = run(engine, lines, add);
    reopen();
    List<Outcome<Product>> second = run(engine, lines, add);

    assertThat(results(first))
        .containsExactly(
            "ok",
            "INVALID_ITEM",
            "EXTERNAL_ID_TAKEN",
            "ok",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "ok");
    assertThat(second).isEqualTo(first);
    assertThat(results(second)).doesNotContain("ok");
    assertThat(results(run(engine, List.of("C/4"), add))).containsExactly("KEY_REUSED");
    assertThat(engine.catalog().add(product("E"), "5")).isEqualTo(first.get(7));
    assertThat(count(Table.PRODUCTS)).isEqualTo(3);
  }

  @Test
  void secondPriceOfAnOptionIsReported() {
    ProductOptionId mug = engine.catalog().add(product("MUG")).orElseThrow().onlyOption().id();

    List<Outcome<ProductOption>> outcomes =
        run(
            engine,
            List.of("MUG 7", "CUP 1", "MUG -1", "MUG x", "id 8", "MUG 9", "id 7"),
            (bulk, line) -> {
              Money price = Money.of(Long.parseLong(line.split(" ", 2)[1]));
              return line.startsWith("id")
                  ? bulk.changePrice(mug, price)
                  : bulk.changePriceBySku(line.split(" ", 2)[0], price);
            });

    assertThat(results(outcomes))
        .containsExactly(
            "ok",
            "SKU_NOT_FOUND",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "ok");
    assertThat(outcomes.get(5).rejection().orElseThrow().message()).contains("MUG", "7", "9");
    assertThat(engine.catalog().findOption(mug).orElseThrow().price()).isEqualTo(Money.of(7));
  }

  @Test
  void repeatIsReportedAlsoInALaterCommit() {
    ProductOptionId mug = option(100, 9);

    List<Outcome<ProductOption>> outcomes =
        run(
            engine,
            numbers(MANY),
            (bulk, i) -> bulk.changePrice(mug, Money.of(i < MANY - 1 ? 2_990 : 690)));

    assertThat(results(outcomes).get(MANY - 1)).isEqualTo("INVALID_ITEM");
    assertThat(engine.catalog().findOption(mug).orElseThrow().price()).isEqualTo(Money.of(2_990));
  }

  @Test
  void interruptStopsTheJobAfterItsCommit() {
    List<Integer> reported = new ArrayList<>();

    assertThatThrownBy(
            () ->
                engine.inBulk(
                    numbers(MANY),
                    BulkContract::register,
                    (item, outcome) -> {
                      reported.add(item);
                      Thread.currentThread().interrupt();
                    }))
        .isInstanceOf(CancellationException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(reported).hasSize(500).hasSize(count(Table.USERS));
  }

  @Test
  void couponsGoToTheFirstUsersOfTheList() {
    List<UserId> users =
        run(engine, numbers(MANY), BulkContract::register).stream()
            .map(outcome -> outcome.orElseThrow().id())
            .toList();
    CouponId coupon = coupon(10, MANY - 20);
    BiFunction<BulkCommands, UserId, BulkCommand<IssuedCoupon>> issue =
        (bulk, user) -> bulk.issueCoupon(coupon, user, "mailing");

    List<Outcome<IssuedCoupon>> outcomes = run(engine, users, issue);

    assertThat(results(outcomes.subList(0, MANY - 20))).containsOnly("ok");
    assertThat(results(outcomes.subList(MANY - 20, MANY))).containsOnly("COUPON_SOLD_OUT");
    assertThat(run(engine, users, issue)).isEqualTo(outcomes);
  }

  @Test
  void statementTakesEffectInItsSequence() {
    UserId ada = user(0);
    ProductOptionId mug = option(100, 9);
    OrderId one = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    OrderId two = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    record Line(OrderId order, String id, long amount) {}
    List<Line> lines =
        List.of(
            new Line(one, "a", 60),
            new Line(one, "b", 40),
            new Line(two, "b", 40),
            new Line(one, "A", 60),
            new Line(OrderId.of(987_654), "c", 1),
            new Line(two, "d", 0),
            new Line(two, "card", 30),
            new Line(two, "e", 70));
    BiFunction<BulkCommands, Line, BulkCommand<Order>> record =
        (bulk, line) ->
            line.id.equals("card")
                ? bulk.recordPayment(
                    line.order, PaymentEvent.received("pi_1", Money.of(line.amount)))
                : bulk.recordTransfer(line.order, line.id, Money.of(line.amount));

    List<Outcome<Order>> outcomes = run(engine, lines, record);

    assertThat(results(outcomes))
        .containsExactly(
            "ok",
            "ok",
            "INVALID_ITEM",
            "INVALID_ITEM",
            "ORDER_NOT_FOUND",
            "INVALID_ITEM",
            "ok",
            "ok");
    assertThat(
            IntStream.of(0, 1, 6, 7).mapToObj(i -> outcomes.get(i).orElseThrow().toPay().amount()))
        .containsExactly(40L, 0L, 70L, 0L);
    assertThat(results(run(engine, lines, record))).doesNotContain("ok");
    assertThat(count(Table.OUTSIDE_PAYMENTS)).isEqualTo(4);
  }

  @Test
  void lineThatIsStoredAsProviderPaymentIsNotPaidAgain() {
    OrderId order = engine.orders().place(cart(user(0), option(100, 9), 1)).orElseThrow().id();
    receive(engine, order, "bank-1", 100);

    assertRejected(
        () -> engine.payments().recordTransfer(order, "bank-1", Money.of(100)),
        new PaymentOfAnotherOrder("bank-1", order));
  }

  @Test
  void sameInputFinishesAJobThatHasFailed() {
    var commits = new AtomicInteger();
    var failing =
        new SeededBugStore(store) {
          @Override
          public void commit(Changes changes) {
            if (!changes.inserts(Table.USERS).isEmpty() && commits.incrementAndGet() > 1) {
              throw new StoreException("the disk is full");
            }
            super.commit(changes);
          }
        };
    assertThatThrownBy(() -> run(engine(failing, clock), numbers(MANY), BulkContract::register))
        .hasMessageContaining("the disk is full");
    reopen();

    List<String> results = results(run(engine, numbers(MANY), BulkContract::register));

    assertThat(results.subList(0, 500)).containsOnly("replayed");
    assertThat(results.subList(500, MANY)).containsOnly("ok");
    assertThat(count(Table.USERS)).isEqualTo(MANY);
  }

  @Test
  void jobTakesItemsOnlyAsItReportsOthers() {
    var unreported = new AtomicInteger();
    var most = new AtomicInteger();
    Iterable<Integer> items =
        () ->
            IntStream.range(0, 3 * MANY)
                .peek(item -> most.accumulateAndGet(unreported.incrementAndGet(), Math::max))
                .iterator();

    engine.inBulk(
        items,
        (bulk, item) -> bulk.changePrice(ProductOptionId.of(987_654), Money.of(1)),
        (item, outcome) -> unreported.decrementAndGet());

    assertThat(unreported).hasValue(0);
    assertThat(most.get()).isBetween(2, 501);
  }

  @Test
  void sameJobTwiceAtOnceTakesEffectOnce() {
    List<List<String>> results =
        ConcurrentCallers.run(
            2, caller -> results(run(engine, numbers(40), BulkContract::register)));

    for (int i = 0; i < 40; i++) {
      assertThat(List.of(results.get(0).get(i), results.get(1).get(i)))
          .containsExactlyInAnyOrder("ok", "replayed");
    }
    assertThat(count(Table.USERS)).isEqualTo(40);
  }

  /** Two users with one id fail every commit that has both. */
  @Test
  void itemsThatCannotShareACommitStopNoOther() {
    List<Outcome<User>> outcomes =
        run(
            engine,
            numbers(12),
            (bulk, number) ->
                number == 4 || number == 5
                    ? bulk.registerUser(
                        NewUser.named("Twin " + number).id(UserId.of(7)), "k" + number)
                    : register(bulk, number));

    assertThat(results(outcomes).get(5)).isEqualTo("EXTERNAL_ID_TAKEN");
    assertThat(count(Table.USERS)).isEqualTo(11);
  }
}
