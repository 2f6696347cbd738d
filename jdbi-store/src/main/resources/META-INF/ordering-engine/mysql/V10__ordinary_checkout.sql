-- The metadata of orders. It only adds, so processes of version 9 keep running.

-- There is no foreign key to the order, because checking it for every row slows down each checkout.
CREATE TABLE IF NOT EXISTS ${prefix}order_metadata (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  metadata_key VARCHAR(40),
  metadata_value VARCHAR(500),
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_metadata_pk PRIMARY KEY (id),
  INDEX ${prefix}order_metadata_order_id (order_id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-10, UTC_TIMESTAMP(6));
