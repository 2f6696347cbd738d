-- Incoming units for pre-orders. It only adds, so processes of version 14 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}incoming_stock (
  id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  units BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}incoming_stock_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}incoming_stock_product_detail_id_key UNIQUE (product_detail_id),
  CONSTRAINT ${prefix}incoming_stock_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ${prefix}product_details (id),
  CONSTRAINT ${prefix}incoming_stock_units_check CHECK (units >= 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-15, UTC_TIMESTAMP(6));
