package io.orderingengine.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("everything")
class FootprintTest {
  private static final int LOOKS = 8;

  private final HikariDataSource pool = Shop.pool("jdbc:h2:mem:footprint;DB_CLOSE_DELAY=-1");
  private final List<byte[]> kept = new ArrayList<>();

  @AfterEach
  void close() {
    pool.close();
  }

  private Finding look(int bytes) throws SQLException {
    Shop.open(pool);
    var footprint = new Footprint(pool);
    for (int i = 0; i < LOOKS; i++) {
      kept.add(new byte[bytes]);
      footprint.look(1_000);
    }
    return footprint.growth();
  }

  @Test
  void aShopThatNeedsNoMoreIsFlat() throws SQLException {
    assertThat(look(0).isRight()).isTrue();
  }

  @Test
  void aLeakIsFound() throws SQLException {
    Finding found = look(10 << 20);
    assertThat(kept).hasSize(LOOKS);
    assertThat(found.isRight()).isFalse();
    assertThat(found.figures()).contains("MB of heap (TOO MUCH)").contains("threads,");
  }
}
