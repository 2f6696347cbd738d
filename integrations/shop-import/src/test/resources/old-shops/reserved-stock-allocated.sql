-- 8 lamps and 20 bulbs are on the shelf. One of each is allocated to Tom's unpaid order, the only one that is not shipped: this shop takes stock when it ships.
-- When his order expires, there are 8 lamps to sell, not 9, and 20 bulbs.
-- told: SHIPPED means shipped
-- told: accept NO_DEADLINE
ALTER TABLE product_details ADD allocated INT;
UPDATE product_details SET allocated = 1;
UPDATE orders SET status = 'SHIPPED' WHERE id <> 2;
UPDATE orders SET status = 'PENDING' WHERE id = 2;
DELETE FROM payment WHERE id = 2;
-- then: expire unpaid orders = 1
-- then: stock of option 1 = 8
-- then: stock of option 2 = 20
-- may ask about: allocated, stock, product_details 1, product_details 2, order 2
-- answered: PRODUCT_OPTIONS are SELECT t.*, stock - allocated AS available_stock FROM product_details t
