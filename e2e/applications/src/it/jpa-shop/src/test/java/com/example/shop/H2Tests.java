package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs the suite on the embedded H2 database that Spring Boot starts by default. */
@Tag("newest-boot")
class H2Tests extends JpaShopSuite {
  @Override
  boolean ignoresReadOnly() {
    return true;
  }

  @Test
  void customerSignsUpWhenItsIdEqualsAGuestsId(
      @Autowired SignUpService service, @Autowired JdbcTemplate database) {
    UserId guest =
        engine.users().register(NewUser.named("Guest").externalId("guest-1")).orElseThrow().id();
    database.execute("ALTER TABLE customer ALTER COLUMN id RESTART WITH " + guest);

    assertThat(service.signUp("Ada")).isNotEqualTo(guest);
    String linked = "SELECT u.name FROM customer c JOIN ordering_user u ON u.id = c.user_id";
    assertThat(database.queryForList(linked, String.class)).containsExactly("Ada");
  }
}
