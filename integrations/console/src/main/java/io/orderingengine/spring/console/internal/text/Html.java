package io.orderingengine.spring.console.internal.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/** An HTML fragment. Only this class writes markup; all other values are escaped as text. */
public record Html(String markup) {
  private static final Set<String> VOID_ELEMENTS = Set.of("meta", "link", "input", "base");

  /** Matches a text area or a tag, which must stay as it is, or the comma before a quantity. */
  private static final Pattern NEXT_ITEM =
      Pattern.compile("(?s)<textarea.*?</textarea>|<[^>]*>|(, )(?=\\d+ × )");

  public static final Html NOTHING = new Html("");

  /**
   * Renders an element.
   *
   * @param parts the attributes and content. A map supplies attributes, an {@code Html} is inserted
   *     as is, a list is flattened, null is skipped, and any other value is escaped as text.
   */
  public static Html tag(String name, @Nullable Object... parts) {
    var attributes = new StringBuilder();
    var content = new StringBuilder();
    for (Object part : parts) {
      if (part instanceof Map<?, ?> map) {
        map.forEach(
            (key, value) ->
                attributes.append(' ').append(key).append("=\"").append(text(value)).append('"'));
      } else {
        add(part, content);
      }
    }
    String end = VOID_ELEMENTS.contains(name) ? "" : "</" + name + ">";
    return new Html("<" + name + attributes + ">" + content + end);
  }

  /**
   * Renders a paragraph with a CSS class.
   *
   * @param kind the CSS class: {@code hint}, {@code review}, {@code notice}, {@code good} or {@code
   *     problem}
   */
  public static Html note(String kind, Object content) {
    return tag("p", Map.of("class", kind), content);
  }

  /** Renders a banner with the result of a request. Screen readers announce the banner. */
  public static Html alert(String kind, String text) {
    return tag("p", Map.of("class", "banner " + kind, "role", "alert"), text);
  }

  /**
   * Wraps a table so that it scrolls horizontally on a narrow screen, instead of stacking its
   * cells.
   */
  public static Html wide(Html table) {
    return tag("div", Map.of("class", "wide", "tabindex", 0), table);
  }

  /** Renders hidden form fields. */
  public static List<Html> hidden(Map<String, ?> fields) {
    return fields.entrySet().stream()
        .map(
            field ->
                tag(
                    "input",
                    Map.of("type", "hidden", "name", field.getKey(), "value", field.getValue())))
        .toList();
  }

  private static void add(@Nullable Object part, StringBuilder content) {
    if (part instanceof Html html) {
      content.append(html.markup);
    } else if (part instanceof Iterable<?> parts) {
      parts.forEach(each -> add(each, content));
    } else if (part != null) {
      content.append(text(part));
    }
  }

  private static String text(Object value) {
    return HtmlUtils.htmlEscape(value.toString(), "UTF-8");
  }

  /**
   * Prepares the lists of items for a page that runs from right to left. Without a direction mark,
   * a browser shows "2 × Mug, 1 × Shirt" there as "Mug, 1 × Shirt × 2".
   */
  public Html rightToLeft() {
    return new Html(
        NEXT_ITEM.matcher(markup).replaceAll(each -> each.group(1) == null ? "$0" : "$1&rlm;"));
  }

  /** Returns the content of the first section heading, if there is one. */
  public Optional<Html> heading() {
    int start = markup.indexOf("<h2>");
    return start < 0
        ? Optional.empty()
        : Optional.of(
            new Html(markup.substring(start + "<h2>".length(), markup.indexOf("</h2>", start))));
  }
}
