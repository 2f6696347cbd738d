package io.orderingengine.spring.console;

import io.orderingengine.order.OrderState;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.web.util.UriComponentsBuilder;

/** The addresses that several pages link to. All but the console's own are relative to it. */
final class Addresses {
  static final String CONSOLE = "/ordering-engine";
  static final String TO_SHIP = "orders?state=" + OrderState.AWAITING_SHIPMENT;
  static final String PACKING_SLIPS = "packing-slips";

  private Addresses() {}

  /**
   * Builds a URL from the given query parameters, with the parameter {@code name} set to {@code
   * value}.
   */
  static String of(String page, Map<String, ?> parameters, String name, String value) {
    Map<String, Object> values = new LinkedHashMap<>(Map.of(name, value));
    parameters.forEach(values::putIfAbsent);
    return of(page, values);
  }

  static String of(String page, Map<String, ?> parameters) {
    var url = UriComponentsBuilder.fromPath(page);
    parameters.keySet().forEach(each -> url.queryParam(each, "{" + each + "}"));
    return url.encode().buildAndExpand(parameters).toUriString();
  }
}
