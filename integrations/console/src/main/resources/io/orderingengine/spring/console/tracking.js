const main = document.querySelector('main');
const trackingFields = () => [...main.querySelectorAll('[data-twice]')];
const omissions = () => [...main.querySelectorAll('[name^=omit-]')];
const isShipping = field => field.closest('tr').querySelector('[name^=omit-]')?.checked === false;

// A barcode scanner ends each number with Enter. After the last field, the focus stays off the button.
document.addEventListener('keydown', event => {
  const fields = trackingFields();
  const index = fields.indexOf(event.target);
  if (index < 0 || event.key !== 'Enter') return;
  event.preventDefault();
  event.target.blur();
  const next = fields.slice(index + 1).find(isShipping);
  next?.focus();
  next?.select();
});

// The second click of a double click can land on the response to the first.
document.addEventListener('click', event => {
  if (event.detail > 1 && event.target.closest('a, button, .answer')) event.preventDefault();
});

/** Marks equal numbers. The server's other marks stay until their own field has changed. */
function markDuplicates(changed) {
  const fields = trackingFields();
  const numbers = fields.map(field => isShipping(field) && field.value.replace(/[\s\p{Pd}]/gu, '').toUpperCase());
  fields.forEach((field, i) => {
    const mark = field.nextElementSibling;
    const isTwice = numbers[i] && numbers.indexOf(numbers[i]) !== numbers.lastIndexOf(numbers[i]);
    if (isTwice) mark.textContent = field.dataset.twice;
    else if (field === changed || mark.textContent === field.dataset.twice) mark.textContent = '';
  });
}

function countOrders() {
  const labels = main.querySelector('[data-labels]')?.dataset.labels.split('\n');
  const button = main.querySelector('button.primary');
  if (labels && button) button.textContent = labels[omissions().filter(box => !box.checked).length];
}

/** Keeps the entries with this step of the browser's history, which outlasts going back and reloading. */
function saveEntries() {
  const entries = { ...history.state };
  for (const field of trackingFields()) entries[field.name] = field.value;
  for (const box of omissions()) entries[box.name] = box.checked;
  history.replaceState(entries, '');
}

function restoreEntries() {
  for (const field of trackingFields()) field.value = history.state?.[field.name] ?? field.value;
  for (const box of omissions()) box.checked = history.state?.[box.name] ?? box.checked;
}

main.addEventListener('change', event => {
  saveEntries();
  markDuplicates(event.target);
  countOrders();
});
new MutationObserver(countOrders).observe(main, { childList: true });

const address = main.querySelector('[data-address]')?.dataset.address;
if (address) history.replaceState(history.state, '', address);
restoreEntries();
markDuplicates();
countOrders();
