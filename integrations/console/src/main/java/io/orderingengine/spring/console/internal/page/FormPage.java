package io.orderingengine.spring.console.internal.page;

/** A console page that also handles form submissions. */
public interface FormPage extends ConsolePage {
  /** Handles the submitted form. The caller has checked that the user is an operator. */
  PageResponse submit(PageContext context);
}
