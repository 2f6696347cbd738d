package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.order.Orders;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The choice whether cancelled or refunded units return to stock. It is a menu, because a program
 * that copies every input of a form would also submit an unchecked box.
 */
final class Restocking {

  static final String FIELD = "restock";

  private Restocking() {}

  /** Returns the choice, which is to restock unless the request says otherwise. */
  static boolean isChosen(PageContext context) {
    return switch (context.parameter(FIELD)) {
      case "", "true" -> true;
      case "false" -> false;
      default -> throw new InvalidInput(context.say(Message.DAMAGED_FORM));
    };
  }

  static Orders apply(PageContext context, Orders orders) {
    return isChosen(context) ? orders : orders.withoutRestocking();
  }

  static Html choice(LocalizedHtml html) {
    Map<String, Enum<?>> options = new LinkedHashMap<>();
    options.put("true", Message.RESTOCK);
    options.put("false", Message.DO_NOT_RESTOCK);
    return tag(
        "div",
        html.choice(FIELD, Message.STOCK, options, html.context().parameter(FIELD)),
        html.hint(Message.RESTOCK_HINT));
  }
}
