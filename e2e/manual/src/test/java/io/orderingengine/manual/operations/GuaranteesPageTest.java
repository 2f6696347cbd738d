package io.orderingengine.manual.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/reference/guarantees.md. */
@ExtendWith(OrderingEngineExtension.class)
final class GuaranteesPageTest {
  private final OrderingEngine engine;
  private final TestShop shop;
  private final Checkout cart;
  private final ProductOption mug;

  GuaranteesPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    User ada = shop.user("Ada", 10_000);
    mug = shop.product("Mug", 4_000, 5);
    cart = Checkout.by(ada.id()).item(mug.id(), 1);
  }

  @Test
  void foldReturnsSuccessMessageForAcceptedOutcome() {
    // tag::result[]
    Outcome<Order> outcome = engine.orders().place(cart);
    String message =
        outcome.fold(
            order -> "Thank you for order " + order.id(),
            reason -> reason instanceof OutOfStock ? "Sold out" : "We could not place your order");
    // end::result[]
    assertTrue(message.startsWith("Thank you"));
  }

  private static final class MyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MyException(Rejection reason) {
      super(reason.message());
    }
  }

  @Test
  void rejectionCanBeThrownAsCustomException() {
    Outcome<Order> outcome = engine.orders().checkout(cart.item(mug.id(), 5));
    assertThrows(MyException.class, () -> outcome.orElseThrow(reason -> new MyException(reason)));
  }

  // tag::retry[]
  Outcome<Order> place(Checkout cart, String requestId) {
    try {
      return engine.orders().place(cart, requestId);
    } catch (StoreException | OutcomeUnknownException failure) {
      return engine.orders().place(cart, requestId); // the same key, so at most one order
    }
  }

  // end::retry[]

  @Test
  void retryAfterLostResponseCreatesOneOrder() {
    shop.store().loseAnswer(1);
    place(cart, "request-1").orElseThrow();
    assertEquals(4, shop.stock(mug));
  }

  @Test
  void auditIsClean() {
    // tag::audit[]
    AuditReport report = engine.audit();
    if (!report.isClean()) {
      report.drifts().forEach(System.err::println); // names each row that does not add up
    }
    // end::audit[]
    assertTrue(report.isClean());
  }
}
