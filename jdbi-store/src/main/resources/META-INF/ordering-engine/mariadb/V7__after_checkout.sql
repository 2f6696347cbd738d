-- Open payments, shipments, the application's own discounts, the details of refunds, order histories and reports.
-- It only adds, so processes of version 6 keep running.

ALTER TABLE ${prefix}order
  ADD COLUMN IF NOT EXISTS own_discount BIGINT,
  ADD COLUMN IF NOT EXISTS open_payments BIGINT;

ALTER TABLE ${prefix}order_item
  ADD COLUMN IF NOT EXISTS own_discount BIGINT,
  ADD COLUMN IF NOT EXISTS shipped BIGINT,
  ADD COLUMN IF NOT EXISTS returned BIGINT;

ALTER TABLE ${prefix}refund
  ADD COLUMN IF NOT EXISTS returned_amount BIGINT,
  ADD COLUMN IF NOT EXISTS units BIGINT;

ALTER TABLE ${prefix}product_details
  ADD COLUMN IF NOT EXISTS count_version BIGINT;

ALTER TABLE ${prefix}stock_adjustment
  ADD COLUMN IF NOT EXISTS shelf_units BIGINT;

CREATE TABLE IF NOT EXISTS ${prefix}open_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reference VARCHAR(255) NOT NULL,
  check_at DATETIME(6),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}open_payment_pk PRIMARY KEY (id),
  INDEX ${prefix}open_payment_order_id (order_id, id),
  INDEX ${prefix}open_payment_check_at (check_at, id),
  CONSTRAINT ${prefix}open_payment_reference_key UNIQUE (reference),
  CONSTRAINT ${prefix}open_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ${prefix}shipment_item (
  id BIGINT NOT NULL,
  shipment_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  voided_at DATETIME(6),
  CONSTRAINT ${prefix}shipment_item_pk PRIMARY KEY (id),
  INDEX ${prefix}shipment_item_order_id (order_id, id),
  INDEX ${prefix}shipment_item_option (product_detail_id, created_at),
  CONSTRAINT ${prefix}shipment_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id),
  CONSTRAINT ${prefix}shipment_item_quantity_check CHECK (quantity > 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ${prefix}order_change (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  amount BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_change_pk PRIMARY KEY (id),
  INDEX ${prefix}order_change_order_id (order_id, id),
  CONSTRAINT ${prefix}order_change_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE INDEX IF NOT EXISTS ${prefix}repayment_reversals ON ${prefix}repayment (kind, failed_at, movement, order_id);

CREATE INDEX IF NOT EXISTS ${prefix}product_details_shortage ON ${prefix}product_details (shortage);

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-7, UTC_TIMESTAMP(6));
