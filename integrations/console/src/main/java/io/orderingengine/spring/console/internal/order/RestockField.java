package io.orderingengine.spring.console.internal.order;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The form field that selects whether cancelled or refunded units return to stock. The field is a
 * drop-down list rather than a checkbox, because a script that copies every input of a form would
 * also submit an unchecked box.
 */
public final class RestockField {

  public static final String FIELD = "restock";

  private RestockField() {}

  /** Returns whether the request asks to restock the units. The default is true. */
  public static boolean isChosen(PageContext context) {
    return switch (context.parameter(FIELD)) {
      case "", "true" -> true;
      case "false" -> false;
      default -> throw new InvalidInputException(context.translate(Message.DAMAGED_FORM));
    };
  }

  public static Orders apply(PageContext context, Orders orders) {
    return isChosen(context) ? orders : orders.withoutRestocking();
  }

  public static Html render(LocalizedHtml html) {
    return tag("div", dropDown(html, Message.STOCK), html.hint(Message.RESTOCK_HINT));
  }

  public static Html dropDown(LocalizedHtml html, Message label) {
    return dropDown(html, label, !html.context().parameter(FIELD).equals("false"));
  }

  public static Html dropDown(LocalizedHtml html, Message label, boolean isChosen) {
    Map<String, Enum<?>> options = new LinkedHashMap<>();
    options.put("true", Message.RESTOCK);
    options.put("false", Message.DO_NOT_RESTOCK);
    return html.dropDown(FIELD, label, options, "" + isChosen);
  }
}
