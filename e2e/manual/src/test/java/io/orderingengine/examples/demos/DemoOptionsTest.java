package io.orderingengine.examples.demos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an invalid option stops a demo with a message that names the option. */
final class DemoOptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shoppers=many     | Option shoppers must be a whole number from 1 to 1,000,000, but is 'many'.",
        "stock=0           | Option stock must be a whole number from 1 to 1,000,000,000, but is '0'.",
        "coupons=-1        | Option coupons must be a whole number from 1 to 1,000,000,000, but is '-1'.",
        "callers=1001      | Option callers must be a whole number from 1 to 1,000, but is '1001'.",
        "store=disk        | Option store must be h2 or memory, but is 'disk'.",
        "jdbc.url=nonsense | Option jdbc.url cannot be used: No suitable driver",
      })
  void invalidOptionIsNamedInErrorMessage(String option, String sentence) throws Exception {
    assertThat(DemoRun.of(FlashSale::run, option).lines()).last().isEqualTo(sentence);
    assertThat(DemoRun.of(FlashSale::run, option).exitCode()).isEqualTo(2);
  }

  @Test
  void storeOptionCannotBeCombinedWithJdbcUrl() throws Exception {
    DemoRun run = DemoRun.of(InvoiceReplay::run, "store=memory", "jdbc.url=jdbc:h2:mem:");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.lines()).last().isEqualTo("Option store cannot be combined with jdbc.url.");
  }
}
