package io.orderingengine.spring.console;

/** A page of the console. Renders only the content below the navigation bar. */
interface ConsolePage {
  Html content(PageContext context);

  /** Returns the page's auto-refresh interval in seconds, or 0 if the page does not refresh. */
  default int refreshSeconds() {
    return 0;
  }
}
