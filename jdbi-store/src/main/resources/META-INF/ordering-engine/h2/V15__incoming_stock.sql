-- Incoming units for pre-orders. It only adds, so processes of version 14 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}incoming_stock (
  id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  units BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}incoming_stock_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}incoming_stock_product_detail_id_key UNIQUE (product_detail_id),
  CONSTRAINT ${prefix}incoming_stock_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ${prefix}product_details (id),
  CONSTRAINT ${prefix}incoming_stock_units_check CHECK (units >= 0)
);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -15, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -15);
