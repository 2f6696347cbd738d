package io.orderingengine.spring.console;

/** A page of the console: the content below the navigation. */
interface ConsolePage {
  Html content(PageContext context);

  /** The page's refresh interval in seconds, or 0 if it does not refresh. */
  default int refreshSeconds() {
    return 0;
  }
}
