const main = document.querySelector('main');
let shownAt = new Date().toISOString();

/** The server tells times in UTC. */
function localize() {
  for (const time of document.querySelectorAll('time[datetime]')) {
    time.textContent = new Date(time.dateTime).toLocaleString(document.documentElement.lang);
  }
}

/** Shows the newest state of the page, or says why it is outdated, and since when. */
function show(html, outdated) {
  if (html) {
    const focused = main.contains(document.activeElement) && document.activeElement.href;
    const page = new DOMParser().parseFromString(html, 'text/html');
    main.replaceChildren(...page.querySelector('main').childNodes);
    if (focused) [...main.querySelectorAll('a')].find(a => a.href === focused)?.focus();
    shownAt = new Date().toISOString();
  }
  for (const note of document.querySelectorAll('.outdated')) {
    note.hidden = note.id !== outdated;
    note.querySelector('time').dateTime = shownAt;
  }
  localize();
}

/** Whether somebody is about to press a button, has marked a text to copy, or reads details. */
const isBusy = () =>
  main.contains(document.activeElement?.closest('form')) ||
  !document.getSelection().isCollapsed ||
  main.querySelector('details[open]');

/** Asks for the newest state, unless nobody looks or somebody is busy with this one. */
async function refresh() {
  if (document.hidden || isBusy()) return;
  // A redirect leads to a login.
  const wishes = { redirect: 'manual', signal: AbortSignal.timeout(5000) };
  const response = await fetch(location.href, wishes).catch(() => null);
  const html = response?.ok && await response.text().catch(() => null);
  const isSignedOut =
    response?.type === 'opaqueredirect' || response?.status === 401 || response?.status === 403;
  if (html && isBusy()) return; // since it was asked for
  show(html, html ? '' : isSignedOut ? 'signed-out' : 'stopped');
}

async function keepFresh() {
  await refresh();
  setTimeout(keepFresh, 1000 * main.dataset.refresh);
}

localize();
if (Number(main.dataset.refresh)) {
  setTimeout(keepFresh, 1000 * main.dataset.refresh);
  document.addEventListener('visibilitychange', refresh);
}
