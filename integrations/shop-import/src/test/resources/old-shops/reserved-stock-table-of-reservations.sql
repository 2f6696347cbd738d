-- This shop takes stock when an order is paid. Until then, a row of stock_reservation holds it: a lamp and a bulb for Tom's order.
-- When his order expires, there are 8 lamps to sell, not 9, and 20 bulbs.
-- told: accept NO_DEADLINE
CREATE TABLE stock_reservation (id BIGINT PRIMARY KEY, order_id BIGINT, product_detail_id BIGINT, quantity INT);
INSERT INTO stock_reservation VALUES (1, 2, 1, 1), (2, 2, 2, 1);
UPDATE orders SET status = 'PENDING' WHERE id = 2;
DELETE FROM payment WHERE id = 2;
-- then: expire unpaid orders = 1
-- then: stock of option 1 = 8
-- then: stock of option 2 = 20
-- may ask about: stock_reservation, stock, order 2
-- answered: PRODUCT_OPTIONS are SELECT t.*, stock - (SELECT COALESCE(SUM(r.quantity), 0) FROM stock_reservation r WHERE r.product_detail_id = t.id) AS available_stock FROM product_details t
