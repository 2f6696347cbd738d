package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.AutoConfigureOrderingEngine;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;
import org.springframework.context.annotation.Import;

// tag::dataJpaTest[]
@DataJpaTest
@AutoConfigureOrderingEngine
@Import(SignUpService.class)
class SignUpSliceTests {
  @Autowired SignUpService service;
  @Autowired OrderingEngine engine;

  @RepeatedTest(2) // the first run is rolled back
  void signUpRegistersOneUser() {
    UserId adaId = service.signUp("Ada");

    assertThat(engine.users().search("Ada", 10)).extracting(User::id).containsExactly(adaId);
  }
}
// end::dataJpaTest[]
