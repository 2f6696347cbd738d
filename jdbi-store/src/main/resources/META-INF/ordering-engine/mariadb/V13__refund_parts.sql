-- Refunded fees and price reductions. It only adds, so processes of version 12 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}refund_part (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  refund_id BIGINT,
  order_item_id BIGINT,
  amount BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}refund_part_pk PRIMARY KEY (id),
  INDEX ${prefix}refund_part_order_id (order_id, id),
  CONSTRAINT ${prefix}refund_part_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-13, UTC_TIMESTAMP(6));
