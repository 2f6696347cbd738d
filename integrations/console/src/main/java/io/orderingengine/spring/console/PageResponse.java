package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * The response of a console page: either content to show, or a redirect.
 *
 * @param location the page to redirect to, relative to the console, or null to show the content
 */
record PageResponse(HttpStatus status, Html content, @Nullable String location) {
  static PageResponse redirect(String location) {
    return new PageResponse(HttpStatus.SEE_OTHER, Html.NOTHING, location);
  }

  static PageResponse page(HttpStatus status, Html... content) {
    return new PageResponse(status, tag("div", List.of(content)), null);
  }
}
