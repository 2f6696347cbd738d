-- Facts after the sale. It only adds, so processes of version 8 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}coupon_claim (
  id BIGINT NOT NULL,
  issued_coupon_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  order_id BIGINT,
  released_at DATETIME(6),
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}coupon_claim_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}coupon_claim_issued_coupon_id_key UNIQUE (issued_coupon_id),
  CONSTRAINT ${prefix}coupon_claim_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ${prefix}issued_coupon (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ${prefix}item_exchange (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  returned_item_id BIGINT NOT NULL,
  replacement_item_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}item_exchange_pk PRIMARY KEY (id),
  INDEX ${prefix}item_exchange_order_id (order_id, id),
  CONSTRAINT ${prefix}item_exchange_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ${prefix}store_credit (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  balance_history_id BIGINT NOT NULL,
  repayment_id BIGINT NOT NULL,
  refund_id BIGINT,
  amount BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}store_credit_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}store_credit_balance_history_id_key UNIQUE (balance_history_id),
  INDEX ${prefix}store_credit_order_id (order_id, id),
  CONSTRAINT ${prefix}store_credit_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ${prefix}write_off_end (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  write_off_id BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}write_off_end_pk PRIMARY KEY (id),
  INDEX ${prefix}write_off_end_order_id (order_id, id),
  CONSTRAINT ${prefix}write_off_end_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

ALTER TABLE ${prefix}shipment_item ADD INDEX IF NOT EXISTS ${prefix}shipment_item_reference (reference, order_id);

ALTER TABLE ${prefix}write_off ADD INDEX IF NOT EXISTS ${prefix}write_off_created_at (created_at);

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-9, UTC_TIMESTAMP(6));
