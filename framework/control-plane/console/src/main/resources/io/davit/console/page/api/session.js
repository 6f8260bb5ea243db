// The session secret has two halves: an HttpOnly cookie, and a key that only this origin can read. See Sessions.java.
import { shared } from '../ui.js';
import { t } from '../texts.js';

const STORED = 'key';
const PENDING = 'login';
const RENEW_AT = 'renewAt';

/** Allows for the delay of the response that reported a token's lifetime. */
const EXPIRY_LEEWAY_SECONDS = 5;
const OTHER_TABS_ANSWER_WITHIN = 100;
const tabs = new BroadcastChannel('davit-console');

/** `{signedIn, local, explains, provider}`, with an `error` after a failure; undefined until the server responds. */
export const session = shared(undefined);

export const hasExplanations = () => session.get().explains;

export const key = () => sessionStorage.getItem(STORED) ?? '';

const stored = () => ({ key: key(), renewAt: Number(sessionStorage.getItem(RENEW_AT)) });

function store(state) {
  sessionStorage.setItem(STORED, state.key);
  sessionStorage.setItem(RENEW_AT, state.renewAt ?? 0);
}

// Tabs share the cookie, so they share its key, too.
tabs.onmessage = ({ data }) => {
  if (data.wanted) {
    if (key()) tabs.postMessage(stored());
  } else if (data.key !== key()) {
    store(data);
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

function visitProvider({ location: target, pending }, silent) {
  sessionStorage.setItem(PENDING, JSON.stringify({ pending, silent, view: location.hash }));
  location.assign(target);
}

async function begin(headers, path) {
  const begun = await call('POST', headers, path);
  if (begun.location) {
    visitProvider(begun);
    return;
  }
  const renewIn = begun.expiresIn - EXPIRY_LEEWAY_SECONDS;
  store({ key: begun.key, renewAt: renewIn > 0 ? Date.now() + renewIn * 1000 : 0 });
  tabs.postMessage(stored());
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
  visitProvider(started);
}

/** Shows the sign-in page, unless the provider can renew a login that expired for lack of a refresh token. It is tried once. */
async function renewOrShow(signedOut) {
  const { renewAt } = stored();
  store({ key: key() });
  if (!renewAt || Date.now() < renewAt) {
    session.set(signedOut);
    return;
  }
  session.set(undefined);
  await call('POST', {}, 'login?silent=true').then(started => visitProvider(started, true), () => session.set(signedOut));
}

/** Removes the provider's response from the URL, and returns to the view at which the login started. */
async function completeLogin() {
  const response = location.search.slice(1);
  const { pending, silent, view = '' } = JSON.parse(sessionStorage.getItem(PENDING) ?? '{}');
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, '', `./${view}`);
  dispatchEvent(new HashChangeEvent('hashchange'));
  if (!pending) throw new Error(t.signIn.notStarted);
  await begin({ 'Davit-Console-Login': pending, 'Davit-Console-Callback': response }, 'callback').catch(async error => {
    if (!silent) throw error;
    session.set({ ...await describe(), ended: true });
  });
}

export async function signOut() {
  const ended = await call('DELETE', { 'Davit-Console-Key': key() });
  store({ key: '' });
  tabs.postMessage({ key: '' });
  if (ended.location) location.assign(ended.location);
  else location.reload();
}

export function sessionEnded() {
  if (session.get()?.signedIn) renewOrShow({ ...session.get(), signedIn: false, ended: true, error: undefined });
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
    } else if (state.signedIn) {
      session.set(state);
    } else {
      await renewOrShow(state);
    }
  } catch (error) {
    session.set({ error });
  }
}
