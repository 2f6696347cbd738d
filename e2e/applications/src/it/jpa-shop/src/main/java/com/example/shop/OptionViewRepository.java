package com.example.shop;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.repository.Repository;

// tag::optionViews[]
interface OptionViewRepository extends Repository<OptionView, Long> {
  Page<OptionView> findByStockLessThan(long stock, Pageable page);
}
// end::optionViews[]
