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
    Customer customer = customers.save(new Customer(name));
    NewUser user = NewUser.named(name).id(UserId.of(customer.getId()));
    return engine.users().register(user).orElseThrow().id();
  }
  // end::jpaSignUp[]
}
