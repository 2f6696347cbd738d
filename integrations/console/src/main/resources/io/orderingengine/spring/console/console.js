export const main = document.querySelector('main');
let shownAt = new Date().toISOString();

/** Shows times in the shop's time zone, as the filters and reports do. Names it if it is not the browser's. */
function localize() {
  const timeZone = document.body.dataset.zone;
  const now = new Date();
  const isOwn = now.toLocaleString('en', { timeZone }) === now.toLocaleString('en');
  for (const time of document.querySelectorAll('time[datetime]')) {
    time.textContent = new Date(time.dateTime).toLocaleString(document.documentElement.lang,
      { dateStyle: 'medium', timeStyle: isOwn ? 'medium' : 'long', timeZone });
  }
}

const controls = () => [...main.querySelectorAll('a, button, summary')];
const identity = control => control.href ?? control.textContent;

/** Replaces the content. Keeps the focus on the same control, or else at the same position. */
export function replace(content) {
  const focused = document.activeElement;
  const index = controls().indexOf(focused);
  const matches = () => controls().filter(control => identity(control) === identity(focused));
  const matchIndex = matches().indexOf(focused);
  main.replaceChildren(...content.childNodes);
  if (index >= 0) (matches()[matchIndex] ?? controls()[index] ?? controls().at(-1))?.focus({ preventScroll: true });
  localize();
}

export const contentOf = html => new DOMParser().parseFromString(html, 'text/html').querySelector('main[data-refresh]');

/** Shows the refreshed page, or the given outdated notice with the time of the last update. */
function show(html, outdated) {
  if (html) {
    replace(contentOf(html));
    shownAt = new Date().toISOString();
  }
  for (const note of document.querySelectorAll('.outdated')) {
    note.hidden = note.id !== outdated;
    note.querySelector('time').dateTime = shownAt;
  }
  localize();
}

/** Returns whether the user has selected text or opened a confirmation, which a refresh would undo. */
const isBusy = () => !document.getSelection().isCollapsed || main.querySelector('details[open]');

/** A redirect means that the session has expired. */
export const isSignedOut = response => response?.type === 'opaqueredirect' || [401, 403].includes(response?.status);

/** Refreshes the content, unless the page is hidden or in use. */
async function refresh() {
  if (document.hidden || isBusy()) return;
  const options = { redirect: 'manual', signal: AbortSignal.timeout(5000) };
  const response = await fetch(location.href, options).catch(() => null);
  const html = response?.ok && await response.text().catch(() => null);
  if (html && isBusy()) return; // since the fetch began
  show(html, html ? '' : isSignedOut(response) ? 'signed-out' : 'stopped');
}

async function keepFresh() {
  await refresh();
  setTimeout(keepFresh, 1000 * main.dataset.refresh);
}

/** Marks the review as outdated after an edit. A button that paid then only asks for a new review. */
function outdate(event) {
  const hasReview = main.querySelector('.effect');
  main.querySelectorAll('.effect').forEach(shown => shown.classList.add('is-outdated'));
  const button = main.querySelector('[data-review]');
  if (button && (hasReview || event.target.name === 'refundTo')) {
    Object.assign(button, { textContent: button.dataset.review, formAction: 'act?preview=true' });
    button.classList.remove('destructive');
  }
}

for (const type of ['input', 'change']) main.addEventListener(type, outdate);

// The second click of a double click can land on the next page.
main.querySelector('[data-review]')?.addEventListener('click', event => {
  if (event.detail > 1) event.preventDefault();
});

for (const button of main.querySelectorAll('[data-fee]')) {
  button.hidden = false;
  button.addEventListener('click', () => {
    button.form.elements.fee.value = button.dataset.fee;
    button.dispatchEvent(new Event('input', { bubbles: true }));
  });
}

/** Adds a form's state to an address that lacks it, so that going back cannot load a new form. */
function pinForm() {
  const url = new URL(location.href);
  const seen = main.querySelector('[name=seen]')?.value;
  if (seen && url.searchParams.has('do') && !url.searchParams.has('seen')) {
    url.searchParams.set('seen', seen);
    history.replaceState(null, '', url);
  }
}

/**
 * Gives the response to a POST, such as a review, the address of the form's page. The browser does not store the
 * response, so going back would otherwise offer to submit the form again.
 */
function restoreFormAddress() {
  if (document.referrer.startsWith(document.baseURI)) history.replaceState(null, '', document.referrer);
}

if (document.body.dataset.posted) restoreFormAddress();
else pinForm();
if (matchMedia('(max-width: 40rem)').matches) main.querySelector('.filters')?.removeAttribute('open');
localize();
if (Number(main.dataset.refresh)) {
  setTimeout(keepFresh, 1000 * main.dataset.refresh);
  document.addEventListener('visibilitychange', refresh);
}
