package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class SignUpService {
  private final CustomerRepository customers;
  private final OrderingEngine engine;

  SignUpService(CustomerRepository customers, OrderingEngine engine) {
    this.customers = customers;
    this.engine = engine;
  }

  // tag::jpaSignUp[]
  @Transactional
  public UserId signUp(String name) {
    UserId userId = engine.users().register(NewUser.named(name)).orElseThrow().id();
    customers.save(new Customer(name, userId));
    return userId;
  }
  // end::jpaSignUp[]
}
