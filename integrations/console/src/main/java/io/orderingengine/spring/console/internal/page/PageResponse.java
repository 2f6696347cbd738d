package io.orderingengine.spring.console.internal.page;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.text.Html;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * The response of a console page: either content to show, or a redirect.
 *
 * @param location the page to redirect to, relative to the console, or null to show the content
 */
public record PageResponse(HttpStatus status, Html content, @Nullable String location) {
  public static PageResponse redirect(String location) {
    return new PageResponse(HttpStatus.SEE_OTHER, Html.NOTHING, location);
  }

  public static PageResponse page(HttpStatus status, Html... content) {
    return new PageResponse(status, tag("div", List.of(content)), null);
  }
}
