package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.Objects;

/**
 * Prints the amounts of an order with delivery, tax and a discount, paid with points and a card.
 * One item is then returned, the delivery fee is refunded, and the rest of the order is cancelled.
 */
public final class DeliveryAndTaxMain {
  private DeliveryAndTaxMain() {}

  public static void main(String[] args) {
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      NewUser withPoints = NewUser.named("Ada").openingBalance(Money.of(5_000));
      UserId adaId = engine.users().register(withPoints).orElseThrow().id();
      ProductOptionId shoesId = add(engine, "Shoes", 20_000);
      ProductOptionId socksId = add(engine, "Socks", 1_000);

      // tag::cart[]
      Checkout cart =
          Checkout.by(adaId)
              .item(shoesId, 1)
              .item(socksId, 2)
              .addDiscount(shoesId, Money.of(4_000)) // a staff discount
              .addFee(Money.of(3_000)) // delivery
              .tax(TaxRates.percentAdded(8))
              .fromBalance(Money.of(5_000)); // points
      Order order = engine.orders().place(cart, "cart-17").orElseThrow();
      // end::cart[]
      Money card = order.toPay();
      engine.payments().record(order.id(), PaymentEvent.received("charge-1", card)).orElseThrow();
      OrderDetails details = engine.orders().details(order.id()).orElseThrow();
      printBill(order, Objects.requireNonNull(details.tax()));
      print("paid", order.paymentAmount(), card, order.balanceAmount());

      NewRefund pair = NewRefund.empty().item(ReturnedItem.toStock(socksId, 1));
      OrderId id = order.id();
      Refund returned = engine.orders().grantRefund(id, pair, id + "/return-1").orElseThrow();
      NewRefund delivery = NewRefund.empty().remainingFee();
      Refund fee = engine.orders().grantRefund(id, delivery, id + "/fee").orElseThrow();
      Order cancelled = engine.orders().cancel(id, id + "/cancel").orElseThrow();

      print("one pair of socks returned", returned);
      print("delivery fee refunded", fee);
      Money points = engine.balances().find(adaId).orElseThrow().amount();
      Money rest = cancelled.paymentAmount().minus(returned.amount()).minus(fee.amount());
      print("the rest cancelled", rest, rest.minus(points), points);
    }
  }

  private static ProductOptionId add(OrderingEngine engine, String name, long price) {
    NewProduct product = NewProduct.named(name, Money.of(price), 10);
    return engine.catalog().add(product).orElseThrow().onlyOption().id();
  }

  private static void printBill(Order order, TaxBreakdown tax) {
    System.out.println("|                            | amount |  card | balance |");
    System.out.println("|----------------------------|-------:|------:|--------:|");
    for (OrderItem item : order.items()) {
      print(item.quantity() + " " + item.name(), item.unitPrice().times(item.quantity()));
    }
    print("staff discount", Money.ZERO.minus(order.discountAmount()));
    print("delivery", tax.fee().net());
    print("8% tax", tax.tax());
  }

  private static void print(String what, Refund refund) {
    print(what, refund.amount(), refund.amount().minus(refund.toBalance()), refund.toBalance());
  }

  private static void print(String what, Object... amounts) {
    Object[] cells = {what, "", "", ""};
    System.arraycopy(amounts, 0, cells, 1, amounts.length);
    System.out.println("| %-26s | %6s | %5s | %7s |".formatted(cells));
  }
}
