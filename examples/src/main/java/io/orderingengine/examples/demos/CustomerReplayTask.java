package io.orderingengine.examples.demos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/** A task that replays one customer's invoices in file order. */
record CustomerReplayTask(
    String name,
    List<InvoiceLine> lines,
    Map<String, ProductOptionId> products,
    OrderingEngine engine)
    implements Callable<List<InvoiceLine>> {

  /** Replays the invoices, and returns the credit note lines that match no earlier sale. */
  @Override
  public List<InvoiceLine> call() {
    Money balance =
        lines.stream()
            .filter(line -> !line.isCreditNote())
            .map(line -> line.unitPrice().times(line.units()))
            .reduce(Money.ZERO, Money::plus);
    NewUser customer = NewUser.named(name).openingBalance(balance);
    UserId id = engine.users().register(customer).orElseThrow().id();

    List<InvoiceLine> unmatched = new ArrayList<>();
    Map<String, List<InvoiceLine>> invoices =
        lines.stream().collect(groupingBy(InvoiceLine::invoice, LinkedHashMap::new, toList()));
    invoices.forEach(
        (number, invoice) -> {
          if (invoice.get(0).isCreditNote()) {
            invoice.stream().filter(line -> !refund(line, id)).forEach(unmatched::add);
          } else {
            checkout(number, invoice, id);
          }
        });
    return unmatched;
  }

  /**
   * Checks out an invoice as one order, or as several orders if it exceeds {@link
   * Checkout#MAX_ITEMS} lines.
   */
  private void checkout(String number, List<InvoiceLine> invoice, UserId id) {
    for (int from = 0; from < invoice.size(); from += Checkout.MAX_ITEMS) {
      int to = Math.min(from + Checkout.MAX_ITEMS, invoice.size());
      Checkout cart = Checkout.by(id);
      for (InvoiceLine line : invoice.subList(from, to)) {
        cart = cart.item(Objects.requireNonNull(products.get(line.product())), line.units());
      }
      engine.orders().checkout(cart, number + "/" + from).orElseThrow();
    }
  }

  /**
   * Refunds the line's units from the newest order that has enough unrefunded units. Returns false
   * if there is no such order.
   */
  private boolean refund(InvoiceLine line, UserId id) {
    ProductOptionId product = products.get(line.product());
    if (product == null) {
      return false;
    }
    long units = -line.units();
    OrderQuery own = OrderQuery.all().ofUser(id);
    Optional<Order> sale =
        Page.stream(PageRequest.newestFirst(100), page -> engine.orders().page(own, page))
            .filter(order -> hasLeft(order, product, units))
            .findFirst();
    sale.ifPresent(
        order -> {
          NewRefund items = NewRefund.empty().item(ReturnedItem.toStock(product, units));
          engine.orders().grantRefund(order.id(), items, "line " + line.number()).orElseThrow();
        });
    return sale.isPresent();
  }

  private static boolean hasLeft(Order order, ProductOptionId product, long units) {
    return order.items().stream()
        .anyMatch(
            item -> item.optionId().equals(product) && item.quantity() - item.refunded() >= units);
  }
}
