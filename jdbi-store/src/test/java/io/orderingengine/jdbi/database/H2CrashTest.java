package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that acknowledged orders in an H2 file survive {@code kill -9}. Takes several seconds,
 * because it starts a JVM for each round.
 */
@Tag("everything")
class H2CrashTest {
  private static final int ROUNDS = Boolean.getBoolean("tests.full") ? 3 : 2;
  private static final int ACKNOWLEDGED = 100;
  private static final Pattern SOLD = Pattern.compile("sold (\\d+)\\.");

  @TempDir Path folder;

  @Test
  void acknowledgedOrdersSurviveCrash() throws Exception {
    String url = "async:" + folder.resolve("shop") + ";WRITE_DELAY=0";
    List<Long> acknowledged = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      acknowledged.addAll(sellUntilKilled(url));
      DataSource database = H2Databases.dataSource(url);
      // Without a pool, H2 would open and close the file for each query.
      try (var pool = TestDatabase.pool(database);
          OrderingStore verificationStore = JdbiStore.of(pool).build()) {
        assertThat(MugShopFixture.orders(verificationStore))
            .extracting(OrderRow::id)
            .as("stored orders")
            .containsAll(acknowledged);
        StoreInvariants.assertHolds(verificationStore);
      }
    }
    assertThat(acknowledged)
        .as("orders acknowledged")
        .doesNotHaveDuplicates()
        .hasSizeGreaterThanOrEqualTo(ROUNDS * ACKNOWLEDGED);
  }

  private static List<Long> sellUntilKilled(String url) throws Exception {
    Process shop =
        ChildJvm.of(H2CrashMain.class, url).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader output =
        new BufferedReader(new InputStreamReader(shop.getInputStream(), StandardCharsets.UTF_8))) {
      List<Long> sold = new ArrayList<>();
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        Matcher matcher = SOLD.matcher(line);
        if (matcher.matches()) {
          sold.add(Long.valueOf(matcher.group(1)));
        }
        if (sold.size() == ACKNOWLEDGED) {
          shop.toHandle().destroyForcibly();
        }
      }
      return sold;
    } finally {
      shop.destroyForcibly().waitFor();
    }
  }
}
