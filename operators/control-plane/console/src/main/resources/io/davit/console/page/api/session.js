// The session secret has two halves: an HttpOnly cookie, and a key that only this origin can read. See Sessions.java.
import { shared } from '../ui.js';
import { t } from '../texts.js';

const STORED = 'key';
const PENDING = 'login';
const OTHER_TABS_ANSWER_WITHIN = 100;
const tabs = new BroadcastChannel('davit-console');

/** `{signedIn, local, provider}`, with an `error` after a failure; undefined until the server responds. */
export const session = shared(undefined);

export const key = () => sessionStorage.getItem(STORED) ?? '';

// Tabs share the cookie, so they share its key, too.
tabs.onmessage = ({ data }) => {
  if (data.wanted) {
    if (key()) tabs.postMessage({ key: key() });
  } else if (data.key !== key()) {
    sessionStorage.setItem(STORED, data.key);
    if (session.get()) location.reload();
  }
};

async function call(method, headers, path = 'session') {
  const response = await fetch(path, { method, headers });
  const body = await response.json();
  if (!response.ok) throw Object.assign(new Error(body.message), { code: response.status });
  return body;
}

const describe = () => call('GET', { 'Davit-Console-Key': key() });

async function begin(headers, path) {
  const begun = await call('POST', headers, path);
  sessionStorage.setItem(STORED, begun.key);
  tabs.postMessage({ key: begun.key });
  session.set(await describe());
}

export const signInWithCode = code => begin({ 'Davit-Console-Code': encodeURI(code.replaceAll(' ', '')) });
export const signInWithToken = token => begin({ Authorization: `Bearer ${encodeURI(token)}` });

/** Signs in with the browser's client certificate, or through an authenticating proxy. */
export const signInAsIs = () => begin({});

const loginFailure = error => new Error(t.signIn.failed(error.message));

/** Leaves for the identity provider, which redirects back to `callback`. See LoginRoutes.java. */
export async function signInWithProvider() {
  const started = await call('POST', {}, 'login').catch(error => {
    throw loginFailure(error);
  });
  sessionStorage.setItem(PENDING, JSON.stringify({ pending: started.pending, view: location.hash }));
  location.assign(started.location);
}

/** Removes the provider's response from the URL, and returns to the view at which the login started. */
async function completeLogin() {
  const response = location.search.slice(1);
  const { pending, view = '' } = JSON.parse(sessionStorage.getItem(PENDING) ?? '{}');
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, '', `./${view}`);
  dispatchEvent(new HashChangeEvent('hashchange'));
  if (!pending) throw new Error(t.signIn.notStarted);
  await begin({ 'Davit-Console-Login': pending, 'Davit-Console-Callback': response }, 'callback');
}

export async function signOut() {
  const ended = await call('DELETE', { 'Davit-Console-Key': key() });
  sessionStorage.setItem(STORED, '');
  tabs.postMessage({ key: '' });
  if (ended.location) location.assign(ended.location);
  else location.reload();
}

export function sessionEnded() {
  if (session.get()?.signedIn) session.set({ ...session.get(), signedIn: false, ended: true, error: undefined });
}

export async function resume() {
  try {
    if (location.pathname.endsWith('/callback')) {
      await completeLogin().catch(async error => session.set({ ...await describe(), error: loginFailure(error) }));
      return;
    }
    const fresh = sessionStorage.getItem(STORED) === null;
    if (!key()) {
      tabs.postMessage({ wanted: true });
      await new Promise(resolve => setTimeout(resolve, OTHER_TABS_ANSWER_WITHIN));
    }
    const state = await describe();
    if (fresh && !state.signedIn && !state.local) {
      await signInAsIs().catch(() => session.set(state));
    } else {
      session.set(state);
    }
  } catch (error) {
    session.set({ error });
  }
}
