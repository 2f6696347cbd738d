package io.orderingengine.examples.demos;

/**
 * The replay of a file of retail invoices, run by {@code mvn -q -P replay -Dfile=PATH}: sales
 * become checkouts, and credit notes become refunds.
 */
public final class ReplayMain {
  private ReplayMain() {}

  public static void main(String[] args) {
    System.exit(Demo.exitCode(InvoiceReplay::run, System.getProperties(), System.out));
  }
}
