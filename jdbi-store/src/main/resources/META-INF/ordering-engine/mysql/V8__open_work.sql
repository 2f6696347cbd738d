-- Write-offs. It only adds, so processes of version 7 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}write_off (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  reversals BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}write_off_pk PRIMARY KEY (id),
  INDEX ${prefix}write_off_order_id (order_id, id),
  CONSTRAINT ${prefix}write_off_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-8, UTC_TIMESTAMP(6));
