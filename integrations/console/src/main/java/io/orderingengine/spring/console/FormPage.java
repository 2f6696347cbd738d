package io.orderingengine.spring.console;

/** A page with a form. */
interface FormPage extends ConsolePage {
  /** Handles the submitted form. Returns an error message, or {@link Html#NOTHING}. */
  Html submit(PageContext context);

  /** The page to show after the submit, or an empty string for this page. */
  default String next() {
    return "";
  }
}
