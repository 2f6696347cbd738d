package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Shipment;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

@Service
class WarehouseService {
  private final OrderingEngine engine;

  WarehouseService(OrderingEngine engine) {
    this.engine = engine;
  }

  // tag::readCommitted[]
  @Transactional(isolation = Isolation.READ_COMMITTED)
  public Shipment ship(OrderId orderId, NewShipment parcel, String key) {
    return engine.orders().ship(orderId, parcel, key).orElseThrow();
  }
  // end::readCommitted[]
}
