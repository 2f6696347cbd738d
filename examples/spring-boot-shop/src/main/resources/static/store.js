// The pages work without this script, which prevents mistakes that the server cannot see.
let sentAt = -Infinity;
let sentForm = null;

/** Returns whether the customer has typed into a form other than this one. */
const hasUnsentText = form => [...document.querySelectorAll('form[method=post] input:not([type=radio])')]
  .some(input => input.form !== form && input.value !== input.defaultValue);

const mayLeave = form => !hasUnsentText(form) || confirm('You have not saved what you typed. Go on without it?');

addEventListener('click', event => {
  // After a fast response, the second click of a double click lands on the next page, perhaps on "Pay".
  const isSecondClick = event.detail > 1 && event.target.closest('a, button:not([data-repeatable])');
  if (isSecondClick || (event.target.closest('a.button') && !mayLeave(null))) event.preventDefault();
});

// A second "Log in" would lose the cart: the first request changes the session's id, and the browser discards its
// response. After ten seconds without a response, the customer may try again.
addEventListener('submit', event => {
  if (event.target.method !== 'post' || event.submitter?.matches('[data-repeatable]')) return;
  if (event.timeStamp - sentAt < 10_000 || !mayLeave(event.target)) return event.preventDefault();
  sentAt = event.timeStamp;
  sentForm = event.target;
});

// The back/forward cache would show an old cart, address or order state.
addEventListener('pageshow', event => {
  sentAt = -Infinity;
  if (event.persisted && (sentForm || !hasUnsentText(null))) location.reload();
});
