package io.orderingengine.spring.console.internal.page;

import io.orderingengine.spring.console.internal.text.Html;

/** A page of the console. Renders only the content below the navigation bar. */
public interface ConsolePage {
  Html content(PageContext context);

  /** Returns the page's auto-refresh interval in seconds, or 0 if the page does not refresh. */
  default int refreshSeconds() {
    return 0;
  }
}
