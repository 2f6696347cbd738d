package io.orderingengine.spring.console.internal.page;

import io.orderingengine.order.OrderState;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.web.util.UriComponentsBuilder;

/** The addresses that several pages link to. All but the console's own are relative to it. */
public final class Addresses {
  public static final String CONSOLE = "/ordering-engine";

  /** The order list's state that is no {@link OrderState}. */
  public static final String WAITING_STATE = "WAITING_FOR_STOCK";

  public static final String TO_SHIP = "orders?state=" + OrderState.AWAITING_SHIPMENT;
  public static final String PACKING_SLIPS = "packing-slips";
  public static final String OPEN_INVOICES = "open-invoices";
  public static final String PRODUCT_SALES = "product-sales";

  private Addresses() {}

  /**
   * Builds a URL from the given query parameters, with the parameter {@code name} set to {@code
   * value}.
   */
  public static String of(String page, Map<String, ?> parameters, String name, String value) {
    Map<String, Object> values = new LinkedHashMap<>(Map.of(name, value));
    parameters.forEach(values::putIfAbsent);
    return of(page, values);
  }

  public static String of(String page, Map<String, ?> parameters) {
    var url = UriComponentsBuilder.fromPath(page);
    parameters.keySet().forEach(each -> url.queryParam(each, "{" + each + "}"));
    return url.encode().buildAndExpand(parameters).toUriString();
  }
}
