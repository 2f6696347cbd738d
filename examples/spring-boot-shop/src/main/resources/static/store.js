// The pages work without this script, which prevents two mistakes that the server cannot.
let sentAt = -Infinity;
let hasUnsentInput = false;

addEventListener('input', event => hasUnsentInput ||= event.target.form?.method === 'post');

// A double click on "Log in" would lose the cart: the first request changes the session's id, and the browser
// discards its response. After ten seconds without a response, the customer may try again.
addEventListener('submit', event => {
  if (event.target.method !== 'post' || 'repeatable' in event.target.dataset) return;
  if (event.timeStamp - sentAt < 10_000) return event.preventDefault();
  sentAt = event.timeStamp;
  hasUnsentInput = false;
});

// The back/forward cache would show an old cart, address or order state.
addEventListener('pageshow', event => {
  sentAt = -Infinity;
  if (event.persisted && !hasUnsentInput) location.reload();
});
