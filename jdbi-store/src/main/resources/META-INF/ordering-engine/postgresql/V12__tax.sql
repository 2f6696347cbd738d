-- The tax rates of orders and of their items. It only adds, so processes of version 11 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}order_tax (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  percent_micros BIGINT NOT NULL,
  is_default BOOLEAN NOT NULL,
  is_included BOOLEAN NOT NULL,
  rounding VARCHAR(16) NOT NULL,
  gross_amount BIGINT NOT NULL,
  tax_amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_tax_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_tax_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_tax_order_id ON ${prefix}order_tax (order_id, id);

CREATE TABLE IF NOT EXISTS ${prefix}order_item_tax (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  percent_micros BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_item_tax_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_item_tax_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_item_tax_order_id ON ${prefix}order_item_tax (order_id, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -12, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -12);
