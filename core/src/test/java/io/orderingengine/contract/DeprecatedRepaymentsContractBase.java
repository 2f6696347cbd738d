package io.orderingengine.contract;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Repayment;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for tests of the deprecated {@code Repayments} API. Provides an engine with refund
 * tracking and a placed order that costs 1,000. Tests use the payment reference {@code "c"} by
 * default.
 */
abstract class DeprecatedRepaymentsContractBase extends StoreContract {
  static final long PRICE = 1_000;

  OrderingEngine shop;
  UserId ada;
  ProductOptionId shoes;
  OrderId order;

  @BeforeEach
  void openShop() {
    shop = open(true);
    ada = user(5_000);
    shoes = option(PRICE, 100);
    order = placed();
  }

  @AfterEach
  void closeShop() {
    shop.close();
  }

  final OrderingEngine open(boolean repayments) {
    return OrderingEngine.builder()
        .store(store)
        .clock(clock)
        .events(true)
        .repayments(repayments)
        .build();
  }

  final OrderId placed() {
    return shop.orders().place(cart(ada, shoes, 1)).orElseThrow().id();
  }

  final Order pay(String reference, long amount) {
    return shop.orders().reportPayment(order, reference, Money.of(amount)).orElseThrow();
  }

  final Order returned(String eventId, long amount) {
    return shop.repayments().returned("c", eventId, Money.of(amount)).orElseThrow();
  }

  final Order failed(String eventId, long amount) {
    return shop.repayments().failed("c", eventId, Money.of(amount)).orElseThrow();
  }

  final Order cancel() {
    return shop.orders().cancel(order).orElseThrow();
  }

  final void refund(long amount) {
    shop.orders().refund(order, Money.of(amount)).orElseThrow();
  }

  final List<Repayment> owed() {
    return shop.repayments().due(PageRequest.oldestFirst(100)).items();
  }

  /** Returns each due repayment, formatted as {@code "<reference> <amount>"}. */
  final List<String> due() {
    return owed().stream().map(due -> due.reference() + " " + due.amount()).toList();
  }

  final void send() {
    owed().forEach(due -> shop.repayments().done(due.id()).orElseThrow());
  }
}
