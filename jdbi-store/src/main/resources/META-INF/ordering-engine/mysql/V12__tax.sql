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
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_tax_pk PRIMARY KEY (id),
  INDEX ${prefix}order_tax_order_id (order_id, id),
  CONSTRAINT ${prefix}order_tax_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

CREATE TABLE IF NOT EXISTS ${prefix}order_item_tax (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  percent_micros BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_item_tax_pk PRIMARY KEY (id),
  INDEX ${prefix}order_item_tax_order_id (order_id, id),
  CONSTRAINT ${prefix}order_item_tax_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-12, UTC_TIMESTAMP(6));
