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
  reference VARCHAR(255) COLLATE "C" NOT NULL,
  check_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}open_payment_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}open_payment_reference_key UNIQUE (reference),
  CONSTRAINT ${prefix}open_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}open_payment_order_id ON ${prefix}open_payment (order_id, id);
CREATE INDEX IF NOT EXISTS ${prefix}open_payment_check_at ON ${prefix}open_payment (check_at, id);

CREATE TABLE IF NOT EXISTS ${prefix}shipment_item (
  id BIGINT NOT NULL,
  shipment_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  voided_at TIMESTAMP(6) WITH TIME ZONE,
  CONSTRAINT ${prefix}shipment_item_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}shipment_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id),
  CONSTRAINT ${prefix}shipment_item_quantity_check CHECK (quantity > 0)
);
CREATE INDEX IF NOT EXISTS ${prefix}shipment_item_order_id ON ${prefix}shipment_item (order_id, id);
CREATE INDEX IF NOT EXISTS ${prefix}shipment_item_option ON ${prefix}shipment_item (product_detail_id, created_at);

CREATE INDEX IF NOT EXISTS ${prefix}order_shipped_at ON ${prefix}order (shipped_at) WHERE shipped_at IS NOT NULL;

CREATE TABLE IF NOT EXISTS ${prefix}order_change (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  amount BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_change_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_change_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_change_order_id ON ${prefix}order_change (order_id, id);

CREATE INDEX IF NOT EXISTS ${prefix}refund_order_id ON ${prefix}refund (order_id);

CREATE INDEX IF NOT EXISTS ${prefix}repayment_reversals ON ${prefix}repayment (order_id) WHERE failed_at IS NULL AND (kind IN ('REVERSAL', 'NET_REVERSAL') OR (kind IS NULL AND movement IS NOT NULL));

CREATE INDEX IF NOT EXISTS ${prefix}product_details_shortage ON ${prefix}product_details (created_at, id) WHERE shortage > 0;

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -7, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -7);
