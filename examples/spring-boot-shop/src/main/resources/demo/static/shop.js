const money = new Intl.NumberFormat('en-US', { style: 'currency', currency: 'USD' });
const price = cents => money.format(cents / 100);
const element = id => document.getElementById(id);
const pause = millis => new Promise(done => setTimeout(done, millis));

let basket = new Map(); // option id -> quantity, and the price that the customer has seen
let options = new Map(); // option id -> the option, with its full name
let customer; // the customer's id
let shop; // the storefront: products, coupon and best sellers
let purse; // the customer's points, coupons and orders
let asked; // the new total shown to the customer for confirmation after a price change
let busy = false; // whether an action is in progress
let away = false; // whether the server is unreachable

/**
 * Calls the shop, and repeats the call if there is no answer. The key makes this safe: an order
 * that the first call has placed is not placed again.
 */
async function call(path, method = 'GET', body, key = crypto.randomUUID()) {
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': key };
  const send = async () => {
    const response = await fetch('/api/' + path, { method, headers, body: JSON.stringify(body) });
    return { ok: response.ok, status: response.status, text: await response.text() };
  };
  const slow = setTimeout(sayAway, 2000);
  let response = await send().catch(() => null);
  while (!response || response.status === 503) {
    sayAway();
    await pause(1000);
    response = await send().catch(() => null);
  }
  clearTimeout(slow);
  if (away && response.ok) say('The shop is back.', 'done');
  away = false;
  const json = response.text && JSON.parse(response.text);
  if (response.ok) return json;
  const { detail = 'That did not work. Look at your orders before you try again.', code, facts } = json;
  throw Object.assign(new Error(detail), { code, facts });
}

function sayAway() {
  away = true;
  say('The shop does not answer. Please wait: we keep trying.', 'problem');
}

function say(text, kind) {
  element('message').textContent = text;
  element('message').className = kind;
}

/** Does what a button is for, and says how it went. A second click meanwhile does nothing. */
async function act(action) {
  if (busy) return;
  busy = true;
  try {
    say(await action(), 'done');
  } catch (problem) {
    say(problem.message, 'problem');
  }
  busy = false;
  await refresh();
}

const on = (id, action) => element(id).addEventListener('click', () => act(action));

function node(tag, className, ...content) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...content);
  return made;
}

function button(text, label, action) {
  const made = node('button', 'quiet', text);
  made.id = label.replaceAll(' ', '-');
  made.setAttribute('aria-label', label);
  made.addEventListener('click', action);
  return made;
}

/** Replaces a list only if it has changed, so that no button goes away under a finger. */
function fill(id, items) {
  if (element(id).textContent === items.map(item => item.textContent).join('')) return;
  const focused = document.activeElement.id;
  element(id).replaceChildren(...items);
  element(focused)?.focus();
}

function card(product) {
  const rows = product.options.map(({ id, value }) => {
    const add = button('Add', `Add ${product.name}, ${value}`, () => change(id, 1));
    const bar = node('div', 'bar', node('i', ''));
    const row = node('div', 'option', node('span', '', value), node('span', 'price'), add, bar, node('span', 'stock'));
    row.id = 'option-' + id;
    return row;
  });
  return node('article', '', node('h2', '', product.name), ...rows);
}

function showProducts() {
  if (element('products').querySelectorAll('.option').length !== options.size) {
    element('products').replaceChildren(...shop.products.map(card));
  }
  shop.products.forEach((product, i) => element('products').children[i].hidden = !product.options.some(option => option.forSale));
  for (const option of options.values()) {
    const row = element('option-' + option.id);
    row.hidden = !option.forSale;
    const part = option.stock / Math.max(option.stock, shop.shelves[option.id] ?? 1);
    row.classList.toggle('low', part <= 1 / 4);
    row.querySelector('.bar i').style.width = 100 * part + '%';
    row.querySelector('.price').textContent = price(option.price);
    const left = option.stock ? option.stock + (shop.later.includes(option.id) ? ' left, ships later' : ' left') : 'sold out';
    row.querySelector('.stock').textContent = shop.unlimited.includes(option.id) ? 'Unlimited' : left;
    row.querySelector('button').disabled = !option.stock;
  }
}

/** Keeps the basket for a reload. A changed basket is not the one that the customer was asked about. */
function keepBasket() {
  localStorage.basket = JSON.stringify([...basket]);
  asked = undefined;
}

function change(id, units) {
  const { quantity, seen } = basket.get(id) ?? { quantity: 0, seen: options.get(id).price };
  basket.set(id, { quantity: quantity + units, seen });
  if (!basket.get(id).quantity) basket.delete(id);
  keepBasket();
  showBasket();
}

/** Takes what is no longer for sale out of the basket, and tells the customer. */
function removeUnavailable() {
  const gone = [...basket.keys()].filter(id => !options.get(id).forSale);
  if (!gone.length) return;
  gone.forEach(id => basket.delete(id));
  keepBasket();
  say(`No longer for sale, and removed from your basket: ${gone.map(id => options.get(id).name).join('; ')}.`, 'problem');
}

const myCoupon = () => purse.coupons.find(coupon => coupon.couponId === shop.coupon.id);
const hasCoupon = () => myCoupon()?.status === 'ISSUED';

/** The basket's lines, with what they cost now, and what they cost at the lower prices that the customer has seen. */
function lines() {
  return [...basket].map(([id, { quantity, seen }]) => {
    const { name, price: now } = options.get(id);
    return { id, name, quantity, now: quantity * now, seen: quantity * Math.min(seen, now) };
  });
}

/** What the order will cost, at the prices of `now` or as `seen`. The shop calculates all amounts again. */
function bill(when) {
  const goods = lines().reduce((sum, line) => sum + line[when], 0);
  const { amount, minimumOrder } = shop.coupon.terms;
  const applies = hasCoupon() && element('use-coupon').checked && goods >= minimumOrder;
  const discount = applies ? Math.min(amount, goods) : 0;
  return { discount, due: goods + shop.delivery - discount };
}

/** What the customer asks for, with the total seen: if prices have changed, the shop rejects it. */
function order() {
  const { discount, due } = bill('now');
  const card = element('card').value || null;
  return {
    items: lines().map(({ id, quantity }) => ({ optionId: id, quantity })),
    coupon: discount ? myCoupon().id : null,
    total: due === asked ? due : bill('seen').due,
    points: !card ? due : element('use-points').checked ? Math.min(purse.points, due) : 0,
    card,
  };
}

/** A price. If it has risen, the one that the customer has seen stands above it. */
function newPrice(now, seen) {
  return node('span', 'price', seen < now ? node('s', '', price(seen)) : '', price(now));
}

function showBasket() {
  const items = lines().map(({ id, name, quantity, now, seen }) => {
    const remove = button('−', `Remove ${name}`, () => change(id, -1));
    return node('li', '', node('span', '', `${quantity} × ${name}`), newPrice(now, seen), remove);
  });
  const delivery = node('li', '', node('span', '', 'Delivery'), node('span', 'price', price(shop.delivery)));
  fill('basket', items.length ? [...items, delivery] : [node('li', 'empty', 'Nothing yet.')]);
  const { discount, due } = bill('now');
  const { points } = order();
  element('bill').hidden = element('to-basket').hidden = !items.length;
  element('coupon-line').hidden = !hasCoupon();
  element('coupon-part').textContent = discount ? '−' + price(discount) : 'from ' + price(shop.coupon.terms.minimumOrder);
  element('total').replaceChildren(newPrice(due, bill('seen').due));
  element('points-part').textContent = points ? '−' + price(points) : '';
  element('use-points').disabled = !element('card').value;
  element('pay').textContent = 'Pay ' + (parts(due - points, 0) || parts(0, points));
  element('to-basket').textContent = 'Your basket: ' + price(due);
}

/** An amount by card and in points, without the one that is zero. */
function parts(byCard, points) {
  return [byCard && price(byCard) + ' by card', points && price(points) + ' in points'].filter(Boolean).join(' and ');
}

const reasons = {
  CUSTOMER: 'You cancelled this order.',
  NOT_PAID_IN_TIME: 'Cancelled, because it was not paid in time.',
  SHOP: 'The shop cancelled this order.',
};

function refundLines(id) {
  const { granted, pending } = purse.refunds[id];
  const sent = Math.max(0, granted - pending);
  return [sent && `Refunded: ${price(sent)}.`, pending && `To be refunded: ${price(pending)}.`]
    .filter(Boolean).map(text => node('p', 'small', text));
}

function orderLine({ id, status, holds, items, paymentAmount, balanceAmount, payment, shippedAt }) {
  const paid = parts(paymentAmount - balanceAmount, balanceAmount);
  const end = payment.paidAt ? `You get back ${paid}.` : 'You paid nothing.';
  const cancel = button('Cancel', `Cancel order ${id}`, () => act(async () => {
    await call(`customers/${customer}/orders/${id}/cancel`, 'POST');
    return `Order ${id} is cancelled. ${end}`;
  }));
  const retry = button('Pay with the card ending in 4242', `Pay order ${id} with the card ending in 4242`, () =>
    act(async () => result(await call(`customers/${customer}/orders/${id}/pay?card=4242`, 'POST'))));
  const buttons = { PLACED: [retry, ' ', cancel], PAID: shippedAt || !items.some(item => item.toShip) ? [] : [cancel], CANCELLED: [] };
  const state = {
    PLACED: 'Not paid yet.',
    PAID: `Paid ${paid}.${shippedAt ? ' Shipped.' : holds.length ? ' On hold for now.' : ''}`,
    // A paid top-up has this status too, but no reason.
    CANCELLED: id in purse.cancelled ? `${reasons[purse.cancelled[id]]} ${end}` : 'Added to your balance.',
  };
  const units = items.map(({ quantity, name }) => node('p', '', `${quantity} × ${name}`));
  const head = node('h3', '', `Order ${id}`, node('span', 'price', price(paymentAmount)));
  return node('li', '', head, ...units, node('p', 'small', state[status]), ...refundLines(id), ...buttons[status]);
}

async function refresh() {
  [shop, purse] = await Promise.all([call('shop'), call('customers/' + customer)]);
  options = new Map(shop.products.flatMap(product =>
    product.options.map(option => [option.id, { ...option, name: `${product.name}, ${option.value}` }])));
  basket = new Map(JSON.parse(localStorage.basket ?? '[]').filter(([id]) => options.has(id)));
  removeUnavailable();
  showProducts();
  showBasket();
  const { discount, terms, remaining, openingQuantity } = shop.coupon;
  element('points').textContent = price(purse.points);
  element('coupon-text').textContent = `${price(discount)} off an order of ${price(terms.minimumOrder)} or more: ${remaining} left`;
  element('coupon-bar').style.width = 100 * remaining / openingQuantity + '%';
  element('claim').disabled = !remaining || Boolean(myCoupon());
  element('claim').textContent = myCoupon() ? 'You have yours' : 'Get yours';
  fill('orders', purse.orders.length ? purse.orders.map(orderLine) : [node('li', 'empty', 'Nothing yet.')]);
  fill('top', shop.top.map(({ product, units }) => node('li', '', `${product.name}: ${units} sold`)));
  element('sent').textContent = shop.sent;
}

on('add-points', async () => {
  const balance = await call(`customers/${customer}/points?amount=5000`, 'POST');
  return `You have ${price(balance.amount)} in points.`;
});

on('claim', async () => {
  await call(`customers/${customer}/coupons/${shop.coupon.id}`, 'POST');
  return `The coupon is yours: ${price(shop.coupon.discount)} off your next order.`;
});

function result({ id, status, paymentAmount, balanceAmount }) {
  if (status !== 'PAID') return `Order ${id} was cancelled.`;
  return `Thank you! Order ${id} is paid: ${parts(paymentAmount - balanceAmount, balanceAmount)}.`;
}

function emptyBasket() {
  basket.clear();
  keepBasket();
}

/** Sends the order that was begun. After a reload it has the same key, so it is never placed twice. */
async function pay() {
  const { body, key } = JSON.parse(localStorage.begun);
  try {
    const placed = await call(`customers/${customer}/orders`, 'POST', body, key);
    if (placed.status === 'PAID') emptyBasket();
    return result(placed);
  } catch (problem) {
    if (problem.code === 'CARD_DECLINED') emptyBasket(); // the items are now in the unpaid order
    if (problem.code === 'PAYMENT_AMOUNT_CHANGED') asked = problem.facts.actual;
    throw problem;
  } finally {
    localStorage.removeItem('begun');
  }
}

on('pay', () => {
  localStorage.begun = JSON.stringify({ body: order(), key: crypto.randomUUID() });
  return pay();
});

on('crowd', async () => {
  await call('shop/crowd?shoppers=300', 'POST');
  return '300 shoppers are coming within ten seconds. Be quick!';
});

for (const id of ['use-coupon', 'use-points', 'card']) element(id).addEventListener('change', showBasket);

// The same idempotency key returns the same customer, so a reload keeps points and orders.
localStorage.customerKey ??= crypto.randomUUID();
customer = (await call('customers?name=You', 'POST', undefined, localStorage.customerKey)).id;
if (localStorage.begun) act(pay);
for (;;) {
  await refresh().catch(problem => say(problem.message, 'problem'));
  await pause(500);
}
