package io.orderingengine.examples.demos;

/**
 * Replays a file of retail invoices. Sales become checkouts, and credit notes become refunds. Run
 * it with {@code mvn -q -P replay -Dfile=PATH}.
 */
public final class ReplayMain {
  private ReplayMain() {}

  public static void main(String[] args) {
    System.exit(Demo.exitCode(InvoiceReplay::run, System.getProperties(), System.out));
  }
}
