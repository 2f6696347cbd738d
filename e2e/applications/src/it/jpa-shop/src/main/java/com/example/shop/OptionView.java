package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

// tag::optionView[]
@Entity
@Immutable
@Table(name = "ordering_product_details")
class OptionView {
  @Id long id;
  String optionValue;
  long price;
  long stock;
}
// end::optionView[]
