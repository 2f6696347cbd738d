import { contentOf, isSignedOut, main, replace } from './console.js';

const showAlert = () => main.querySelector('[role=alert]')?.scrollIntoView({ block: 'center' });

/** Gives a form the CSRF token of the current login. */
async function renewToken(form) {
  const page = await fetch('actions', { redirect: 'manual' }).then(response => response.text()).catch(() => '');
  const token = new DOMParser().parseFromString(page, 'text/html').querySelector('#log-out input');
  if (token && form.elements[token.name]) form.elements[token.name].value = token.value;
}

/** Submits the batches of a bulk action one after the other. After a failure, the form stays for a retry. */
async function runBatches(form) {
  while (form) {
    form.setAttribute('aria-busy', 'true');
    if (form.wasRefused) await renewToken(form);
    const body = new URLSearchParams([...new FormData(form), ['brief', 'true'], ['confirmed', 'true']]);
    const request = { method: 'POST', body, redirect: 'manual', signal: AbortSignal.timeout(120000) };
    const response = await fetch(form.action, request).catch(() => null);
    const content = contentOf(await response?.text().catch(() => '') ?? '');
    form.removeAttribute('aria-busy');
    if (!content || !(response.ok || content.querySelector('form'))) {
      const note = Object.assign(document.createElement('p'), { className: 'banner problem', role: 'alert' });
      const login = { href: document.baseURI, target: '_blank', textContent: form.dataset.signIn };
      form.wasRefused = isSignedOut(response);
      if (form.wasRefused) note.append(form.dataset.signedOut, ' ', Object.assign(document.createElement('a'), login));
      else note.append(form.dataset.interrupted);
      main.querySelector('.banner')?.remove();
      main.prepend(note);
      showAlert();
      return;
    }
    replace(content);
    showAlert();
    form = response.ok && main.querySelector('form[data-interrupted]');
  }
}

main.addEventListener('submit', event => {
  const form = event.target;
  if (form.dataset.interrupted) {
    event.preventDefault();
    if (!form.hasAttribute('aria-busy')) runBatches(form);
  }
});
