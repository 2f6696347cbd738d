const trackingFields = () => [...document.querySelectorAll('[data-twice]')];

// A barcode scanner ends each number with Enter. After the last field, the focus stays off the button.
document.addEventListener('keydown', event => {
  const fields = trackingFields();
  const index = fields.indexOf(event.target);
  if (index < 0 || event.key !== 'Enter') return;
  event.preventDefault();
  event.target.blur();
  fields[index + 1]?.focus();
  fields[index + 1]?.select();
});

document.addEventListener('change', event => {
  if (!event.target.dataset.twice) return;
  const numbers = trackingFields().map(field => field.value.replace(/\s/g, '').toUpperCase());
  trackingFields().forEach((field, i) => {
    const isTwice = numbers[i] && numbers.indexOf(numbers[i]) !== numbers.lastIndexOf(numbers[i]);
    field.nextElementSibling.textContent = isTwice ? field.dataset.twice : '';
  });
});
