package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * A service with a class-level read-only transaction. {@link #order} deliberately does not override
 * that setting, to reproduce a common mistake.
 */
@Service
@Transactional(readOnly = true)
public class MemberService {
  private final MemberRepository members;
  private final OrderingEngine engine;

  MemberService(MemberRepository members, OrderingEngine engine) {
    this.members = members;
    this.engine = engine;
  }

  public Member find(Long id) {
    return members.findById(id).orElseThrow();
  }

  public Order order(Checkout cart) {
    return engine.orders().checkout(cart).orElseThrow();
  }
}
