-- Facts after the sale. It only adds, so processes of version 8 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}coupon_claim (
  id BIGINT NOT NULL,
  issued_coupon_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  order_id BIGINT,
  released_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}coupon_claim_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}coupon_claim_issued_coupon_id_key UNIQUE (issued_coupon_id),
  CONSTRAINT ${prefix}coupon_claim_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ${prefix}issued_coupon (id)
);

CREATE TABLE IF NOT EXISTS ${prefix}item_exchange (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  returned_item_id BIGINT NOT NULL,
  replacement_item_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}item_exchange_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}item_exchange_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}item_exchange_order_id ON ${prefix}item_exchange (order_id, id);

CREATE TABLE IF NOT EXISTS ${prefix}store_credit (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  balance_history_id BIGINT NOT NULL,
  repayment_id BIGINT NOT NULL,
  refund_id BIGINT,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}store_credit_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}store_credit_balance_history_id_key UNIQUE (balance_history_id),
  CONSTRAINT ${prefix}store_credit_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}store_credit_order_id ON ${prefix}store_credit (order_id, id);

CREATE TABLE IF NOT EXISTS ${prefix}write_off_end (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  write_off_id BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}write_off_end_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}write_off_end_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}write_off_end_order_id ON ${prefix}write_off_end (order_id, id);

CREATE INDEX IF NOT EXISTS ${prefix}shipment_item_reference ON ${prefix}shipment_item (reference COLLATE "C", order_id) WHERE reference IS NOT NULL;

CREATE INDEX IF NOT EXISTS ${prefix}write_off_created_at ON ${prefix}write_off (created_at);

CREATE INDEX IF NOT EXISTS ${prefix}payment_cancelled ON ${prefix}payment (modified_at, order_id) WHERE status = 'CANCELLED';

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -9, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -9);
