package io.orderingengine.contract.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.audit.Drift;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the audit detects a wrong amount in an order. Each test audits a copy of the store in
 * which at most one column value was increased by one.
 */
abstract class AuditMoneyContract extends StoreContract {
  private static final String SPENT = "money spent from the balance of user";

  private UserId ada;
  private Order placed;

  /**
   * The id of an order that costs 15: a mug for 10 and a fee of 5. It was paid with 6 from the
   * balance and 9 by card.
   */
  private long paid;

  /** The id of the paid order's last refund, which returned 5 to the card and 2 to the balance. */
  private long refund;

  @BeforeEach
  void openShop() {
    ada = user(100);
    ProductOptionId mug = option(10, 50);
    Checkout cart = cart(ada, mug, 1).addFee(Money.of(5)).fromBalance(Money.of(6));
    placed = engine.orders().place(cart.addCharge(mug, Money.of(4))).orElseThrow();
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    receive(engine, order, "card", 9);
    engine.orders().refundGoodwill(order, Money.of(4)).orElseThrow();
    refund = engine.orders().refundGoodwill(order, Money.of(7)).orElseThrow().id();
    paid = order.value();
  }

  /**
   * Copies all rows to a new store, adds one to the given column of one row, and returns the drifts
   * that the audit finds in the copy.
   */
  private <R extends Row> List<Drift> driftsAfterIncrementing(
      Table<R> table, long id, String column) {
    Changes.Builder rows = Changes.builder();
    Table.WITH_ID.forEach(each -> copy(each, rows, each == table ? id : 0, column));
    long lastId = store.reserveIds(1);
    openEmpty();
    store.reserveIdsUpTo(lastId);
    store.commit(rows.build());
    List<Drift> drifts = engine.audit().drifts();
    openEmpty();
    return drifts;
  }

  /**
   * Switches to a new, empty store without checking the old store, whose rows may be inconsistent.
   */
  private void openEmpty() {
    engine.close();
    fixture.close();
    open();
  }

  private <R extends Row> void copy(
      Table<R> table, Changes.Builder rows, long damaged, String column) {
    for (R row : StoreInvariants.rows(store.queries(), table)) {
      if (table != Table.SETTINGS || row.id() < SettingRow.FIRST_SWITCH) { // the copy has its own
        rows.insert(table, row.id() == damaged ? incremented(table, row, column) : row);
      }
    }
  }

  private static <R extends Row> R incremented(Table<R> table, R row, String column) {
    return table.row(
        table.columns().stream()
            .map(each -> each.name().equals(column) ? (Long) each.get(row) + 1 : each.get(row))
            .toArray());
  }

  private static Drift drift(String subject, long id, long actual, long expected) {
    return new Drift(subject, id, actual, expected);
  }

  @Test
  void unmodifiedCopyHasNoDrifts() {
    assertThat(driftsAfterIncrementing(Table.ORDERS, 0, "")).isEmpty();
  }

  @Test
  void detectsFeeMissingFromOrderTotal() {
    assertThat(driftsAfterIncrementing(Table.ORDERS, placed.id().value(), "fee_amount"))
        .containsExactly(drift("total of order", placed.id().value(), 19, 20));
  }

  @Test
  void detectsItemChargeMissingFromOrderTotal() {
    assertThat(driftsAfterIncrementing(Table.ORDER_ITEMS, placed.items().get(0).id(), "charge"))
        .containsExactly(drift("total of order", placed.id().value(), 19, 20));
  }

  @Test
  void detectsWrongAmountPaidFromBalanceInPlacedOrder() {
    assertThat(driftsAfterIncrementing(Table.ORDERS, placed.id().value(), "balance_amount"))
        .containsExactly(drift(SPENT, ada.value(), 10, 11));
  }

  /**
   * The corrupted row overstates the amount paid from the balance, so the audit expects a larger
   * refund to the balance.
   */
  @Test
  void detectsWrongAmountPaidFromBalanceInRefundedOrder() {
    assertThat(driftsAfterIncrementing(Table.ORDERS, paid, "balance_amount"))
        .containsExactly(drift("amount refunded to the balance for order", paid, 2, 3));
  }

  @Test
  void detectsRefundedAmountWithoutRefundRow() {
    assertThat(driftsAfterIncrementing(Table.ORDERS, paid, "other_refunds"))
        .containsExactlyInAnyOrder(
            drift("refunds of order", paid, 11, 12),
            drift("amount refunded to the balance for order", paid, 2, 3),
            drift(SPENT, ada.value(), 10, 9));
  }

  @Test
  void detectsWrongAmountRefundedToBalance() {
    assertThat(driftsAfterIncrementing(Table.REFUNDS, refund, "balance_amount"))
        .containsExactly(drift("amount refunded to the balance for order", paid, 3, 2));
  }

  @Test
  void detectsWrongReleasedAmountAmongManyEntriesOfOneInstant() {
    OrderId order = placed.id();
    receive(engine, order, "disputed", 13);
    engine
        .payments()
        .record(order, PaymentEvent.reversed("disputed", "dp", Money.of(13)))
        .orElseThrow();
    engine.payments().collect(order, "collected").orElseThrow();
    long released = engine.orders().refundGoodwill(order, Money.of(19)).orElseThrow().id();
    for (int i = 0; i < 1_000; i++) {
      engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    }

    assertThat(driftsAfterIncrementing(Table.REFUNDS, released, "released_amount"))
        .contains(drift("settled amount released by refund", released, 14, 13));
  }

  @ParameterizedTest
  @CsvSource({
    "order, edit_count, number of edits of order",
    "order, edit_amount, difference of the pending edit of order",
    "order, stacked_coupons, number of stacked coupons of order",
    "order_edit, fee_amount, added amount of edit",
    "order_edit, removed_amount, difference of the pending edit of order",
    "stacked_coupon, discount_amount, discount of stacked coupon"
  })
  void detectsWrongFigureOfAnEditOrAStack(String name, String column, String subject) {
    long order = editOrderWithTwoCoupons().value();
    Table<? extends Row> table =
        Table.WITH_ID.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
    long id = table == Table.ORDERS ? order : store.queries().chunk(table, 0, 1).get(0).id();

    assertThat(driftsAfterIncrementing(table, id, column)).map(Drift::subject).contains(subject);
  }
}
