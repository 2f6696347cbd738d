package io.orderingengine.spring.console;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/** An HTML fragment. Only this class writes markup; all other values are escaped as text. */
record Html(String code) {
  private static final Set<String> EMPTY = Set.of("meta", "link", "input", "base");

  static final Html NOTHING = new Html("");

  /**
   * Writes an element.
   *
   * @param parts maps of attributes, elements, lists of parts, and anything else as text; null is
   *     left out
   */
  static Html tag(String name, @Nullable Object... parts) {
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
    String end = EMPTY.contains(name) ? "" : "</" + name + ">";
    return new Html("<" + name + attributes + ">" + content + end);
  }

  /**
   * Writes a paragraph with a CSS class.
   *
   * @param kind {@code hint}, {@code good} or {@code problem}
   */
  static Html note(String kind, Object content) {
    return tag("p", Map.of("class", kind), content);
  }

  /** Writes a hidden field of a form. */
  static Html hidden(String name, Object value) {
    return tag("input", Map.of("type", "hidden", "name", name, "value", value));
  }

  private static void add(@Nullable Object part, StringBuilder content) {
    if (part instanceof Html html) {
      content.append(html.code);
    } else if (part instanceof Iterable<?> parts) {
      parts.forEach(each -> add(each, content));
    } else if (part != null) {
      content.append(text(part));
    }
  }

  private static String text(Object value) {
    return HtmlUtils.htmlEscape(value.toString(), "UTF-8");
  }
}
