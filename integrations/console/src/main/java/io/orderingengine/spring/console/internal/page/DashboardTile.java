package io.orderingengine.spring.console.internal.page;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;

/**
 * A dashboard tile that shows one number with its label.
 *
 * @param value the formatted number
 */
public record DashboardTile(String label, String value) {
  public static DashboardTile of(PageContext context, Message label, Money amount) {
    return new DashboardTile(context.translate(label), context.format(amount));
  }

  /**
   * Returns a tile that shows a number of items. Appends a plus sign if the number has reached
   * {@code limit}.
   */
  public static DashboardTile of(PageContext context, Enum<?> label, long count, long limit) {
    return new DashboardTile(
        context.label(label), context.format(count) + (count < limit ? "" : "+"));
  }

  public static Html row(List<Html> tiles) {
    return tag("div", Map.of("class", "tiles"), tiles);
  }

  public Html html() {
    return tag("div", tag("span", label), tag("b", value));
  }

  /** Renders the tile as a link, with a CSS class. */
  public Html link(String address, String style) {
    return tag(
        "a", Map.of("class", style), Map.of("href", address), tag("span", label), tag("b", value));
  }
}
