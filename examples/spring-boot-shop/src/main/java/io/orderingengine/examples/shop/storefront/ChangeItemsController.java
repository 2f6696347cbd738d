package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * "Change items", for a paid order that has not shipped. To do without it, delete this class,
 * {@code ChangeItemsTest}, {@code change-items.html}, and the line that includes that template.
 */
@PageController
public final class ChangeItemsController {
  private static final Pattern FIELD = Pattern.compile("(?:units|more)([1-9]\\d{0,17})");
  private static final String ORDER = "redirect:/store/orders/{id}";
  private static final int PRODUCTS_PER_QUERY = 200;

  private final OrderingEngine engine;
  private final MyOrders orders;
  private final Visit visit;
  private final Pricing pricing;
  private final Problems problems;

  /**
   * An option that the page offers.
   *
   * @param ordered the units that the order has
   * @param wanted the units that the customer has entered
   */
  public record Row(ProductOptionId option, String name, Money price, long ordered, long wanted) {}

  ChangeItemsController(
      OrderingEngine engine, MyOrders orders, Visit visit, Pricing pricing, Problems problems) {
    this.engine = engine;
    this.orders = orders;
    this.visit = visit;
    this.pricing = pricing;
    this.problems = problems;
  }

  public static boolean canChange(Order order) {
    return order.canCancel()
        && (order.state() == OrderState.AWAITING_SHIPMENT || order.state() == OrderState.ON_HOLD);
  }

  /** Shows the quantities, and what the entered ones would cost. Changes nothing. */
  @GetMapping("/store/orders/{id}/change")
  String show(@PathVariable OrderId id, @RequestParam Map<String, String> fields, Model model) {
    OrderDetails details = orders.details(orders.find(visit.users(), id));
    if (!canChange(details.order())) {
      return ORDER;
    }
    List<Row> rows = rows(details.order(), numbers(fields));
    Map<ProductOptionId, Long> more = new LinkedHashMap<>();
    rows.stream()
        .filter(row -> row.wanted != row.ordered)
        .forEach(row -> more.put(row.option, row.wanted - row.ordered));
    model.addAttribute("order", details.order()).addAttribute("rows", rows);
    if (!more.isEmpty()) {
      Outcome<Edit> quote = engine.orders().quoteEdit(id, edit(details, more));
      if (quote.isAccepted()) {
        model.addAttribute("edit", quote.orElseThrow());
      } else {
        model.addAttribute("problem", problems.ofEdit(quote.rejection().orElseThrow()));
      }
    }
    return "change-items";
  }

  /** Lists the options of the order's products, and the items of a cart without a note. */
  private List<Row> rows(Order order, Map<ProductOptionId, Long> entered) {
    Map<ProductOptionId, Long> ordered = new LinkedHashMap<>();
    order.items().forEach(item -> ordered.merge(item.optionId(), item.toShip(), Long::sum));
    Checkout cart = visit.cart().checkout();
    if (cart.metadata().isEmpty()) {
      cart.items().forEach(item -> ordered.putIfAbsent(item.optionId(), 0L));
    }
    Map<ProductOptionId, ProductOption> options = engine.catalog().findOptions(ordered.keySet());
    List<Row> rows = new ArrayList<>();
    List<ProductId> ids =
        ordered.keySet().stream()
            .flatMap(option -> Stream.ofNullable(options.get(option)))
            .map(ProductOption::productId)
            .distinct()
            .toList();
    Map<ProductId, Product> products = products(ids);
    for (Product product : ids.stream().map(products::get).filter(Objects::nonNull).toList()) {
      for (ProductOption option : product.options()) {
        long units = ordered.getOrDefault(option.id(), 0L);
        if (units > 0 || option.forSale()) {
          String name =
              product.name() + (product.options().size() == 1 ? "" : ", " + option.value());
          rows.add(
              new Row(
                  option.id(),
                  name,
                  option.price(),
                  units,
                  Math.max(0, entered.getOrDefault(option.id(), units))));
        }
      }
    }
    return rows;
  }

  private Map<ProductId, Product> products(List<ProductId> ids) {
    Map<ProductId, Product> products = new HashMap<>();
    for (int from = 0; from < ids.size(); from += PRODUCTS_PER_QUERY) {
      List<ProductId> some = ids.subList(from, Math.min(ids.size(), from + PRODUCTS_PER_QUERY));
      ProductQuery query = ProductQuery.all().among(some).page(1, some.size());
      engine.catalog().search(query).products().forEach(each -> products.put(each.id(), each));
    }
    return products;
  }

  /** The form sends differences, so the second request of a double click is a replay. */
  @PostMapping("/store/orders/{id}/change")
  String change(
      @PathVariable OrderId id,
      @RequestParam long version,
      @RequestParam long difference,
      @RequestParam Map<String, String> fields) {
    OrderDetails details = orders.details(orders.find(visit.users(), id));
    NewEdit edit = edit(details, numbers(fields)).expectDifference(Money.of(difference));
    Outcome<Order> outcome =
        engine.orders().ifVersion(version).edit(id, edit, id + "/edit/" + version);
    if (!outcome.isAccepted()) {
      throw new CustomerException(
          "Nothing was changed. " + problems.ofEdit(outcome.rejection().orElseThrow()));
    }
    edit.added().forEach(item -> visit.changeCart(cart -> cart.changeQuantity(item.optionId(), 0)));
    return ORDER;
  }

  /** Prices the added units as a cart of their own, but without a second delivery. */
  private NewEdit edit(OrderDetails details, Map<ProductOptionId, Long> more) {
    NewEdit edit = NewEdit.empty();
    Checkout added =
        Checkout.byVisitor().metadata("note", details.metadata().getOrDefault("note", ""));
    for (Map.Entry<ProductOptionId, Long> units : more.entrySet()) {
      if (units.getValue() < 0) {
        edit = edit.remove(units.getKey(), -units.getValue());
      } else {
        added = added.item(units.getKey(), units.getValue());
      }
    }
    Checkout priced = pricing.apply(added);
    for (CheckoutItem item : priced.items()) {
      Money own = priced.unitPrice(item.optionId());
      edit =
          own == null
              ? edit.add(item.optionId(), item.quantity())
              : edit.addAtPrice(item.optionId(), item.quantity(), own);
      edit = edit.addCharge(item.optionId(), priced.charge(item.optionId()));
    }
    TaxRates rates = priced.taxRates();
    return rates == null || details.tax() == null ? edit : edit.tax(rates);
  }

  /** Reads the fields whose names end with an option's id. */
  private static Map<ProductOptionId, Long> numbers(Map<String, String> fields) {
    Map<ProductOptionId, Long> numbers = new LinkedHashMap<>();
    fields.forEach(
        (name, text) -> {
          Matcher field = FIELD.matcher(name);
          if (field.matches() && text.matches("-?\\d{1,6}")) {
            numbers.put(ProductOptionId.of(field.group(1)), Long.parseLong(text));
          }
        });
    return numbers;
  }
}
