// The session secret has two halves: an HttpOnly cookie, and a key that only this origin can read. See SessionManager.java.
import { RETRY_AFTER, shared } from '../ui.js';
import { toBase64 } from '../model/secret.js';
import { t } from '../texts.js';
import { sealDrafts, unsealDrafts } from './drafts.js';

const STORED = 'key';
const PENDING = 'login';
const RENEW_AT = 'renewAt';

/** Allows for the delay of the response that reported a token's lifetime. */
const EXPIRY_LEEWAY_SECONDS = 5;
const OTHER_TABS_ANSWER_WITHIN = 100;
const tabs = new BroadcastChannel('davit-console');

/** `{signedIn, draftKey, local, application, explains, provider, passwords}`, with an `error` after a failure; undefined until the server responds. */
export const session = shared(undefined);

export const hasExplanations = () => session.get().explains;

export const key = () => sessionStorage.getItem(STORED) ?? '';

const stored = () => ({ key: key(), renewAt: Number(sessionStorage.getItem(RENEW_AT)) });

/** @param {{key: string, renewAt?: number}} state */
function store(state) {
  sessionStorage.setItem(STORED, state.key);
  sessionStorage.setItem(RENEW_AT, String(state.renewAt ?? 0));
}

let awaitsKey = false;

/** A page serves one session only, so that it has nothing of an earlier user in memory. */
let hasServed = false;

/** @param {any} state */
async function enter(state) {
  if (state.draftKey) await unsealDrafts(state.draftKey);
  hasServed = state.signedIn;
  session.set(state);
}

function leave() {
  const draftKey = session.get()?.draftKey;
  session.set(undefined);
  return sealDrafts(draftKey);
}

// Tabs share the cookie, so they share its key, too.
tabs.addEventListener('message', async ({ data }) => {
  if (data.wanted) {
    if (key()) tabs.postMessage(stored());
  } else if (data.key !== key()) {
    store(data);
    if (awaitsKey) return;
    await leave();
    location.reload();
  }
});

/** @type {(method: string, headers: Record<string, string>, path?: string) => Promise<any>} */
async function call(method, headers, path = 'session') {
  const response = await fetch(path, { method, headers });
  const body = await response.json();
  if (!response.ok) throw Object.assign(new Error(body.message), { code: response.status });
  return body;
}

const describe = () => call('GET', { 'Davit-Console-Key': key() });

/** @type {(login: {location: string, pending: string}, silent?: boolean) => void} */
function visitProvider({ location: target, pending }, silent) {
  sessionStorage.setItem(PENDING, JSON.stringify({ pending, silent, view: location.hash }));
  location.assign(target);
}

/** @type {(headers: Record<string, string>, path?: string) => Promise<void>} */
async function begin(headers, path) {
  const begun = await call('POST', headers, path);
  if (begun.location) {
    visitProvider(begun);
    return;
  }
  const renewIn = begun.expiresIn - EXPIRY_LEEWAY_SECONDS;
  store({ key: begun.key, renewAt: renewIn > 0 ? Date.now() + renewIn * 1000 : 0 });
  tabs.postMessage(stored());
  if (hasServed) location.reload();
  else await enter(await describe());
}

/** @param {string} code */
export const signInWithCode = code => begin({ 'Davit-Console-Code': encodeURI(code.replaceAll(' ', '')) });

/** @param {string} token */
export const signInWithToken = token => begin({ Authorization: `Bearer ${encodeURI(token)}` });

/** @param {string} user @param {string} password */
export const signInWithPassword = (user, password) => begin({ Authorization: `Basic ${toBase64(`${user}:${password}`)}` });

/** Signs in with the browser's client certificate, or through an authenticating proxy. */
export const signInAsIs = () => begin({});

/** @param {Error} error */
const loginFailure = error => new Error(t.signIn.failed(error.message));

/** Leaves for the identity provider, which redirects back to `callback`. See LoginRoutes.java. */
export async function signInWithProvider() {
  const started = await call('POST', {}, 'login').catch(error => {
    throw loginFailure(error);
  });
  visitProvider(started);
}

/** Shows the sign-in page, unless the provider can renew a login that expired for lack of a refresh token. It is tried once. @param {object} signedOut */
async function renewOrShow(signedOut) {
  const { renewAt } = stored();
  store({ key: key() });
  if (!renewAt || Date.now() < renewAt) {
    session.set(signedOut);
    return;
  }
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

/** The other tabs forget the key first, or they would renew the login. */
export async function signOut() {
  const headers = { 'Davit-Console-Key': key() };
  store({ key: '' });
  tabs.postMessage({ key: '' });
  await leave();
  const ended = await call('DELETE', headers).catch(() => ({}));
  if (ended.location) location.assign(ended.location);
  else location.reload();
}

export async function sessionEnded() {
  const state = session.get();
  if (!state?.signedIn) return;
  await leave();
  await renewOrShow({ ...state, signedIn: false, draftKey: undefined, ended: true, error: undefined });
}

export async function resume() {
  try {
    if (location.pathname.endsWith('/callback')) {
      await completeLogin().catch(async error => session.set({ ...await describe(), error: loginFailure(error) }));
      return;
    }
    const fresh = sessionStorage.getItem(STORED) === null;
    if (!key()) {
      awaitsKey = true;
      tabs.postMessage({ wanted: true });
      await new Promise(resolve => setTimeout(resolve, OTHER_TABS_ANSWER_WITHIN));
      awaitsKey = false;
    }
    const state = await describe();
    // a key that has arrived since reloads the page, and a new session would replace its cookie
    if (fresh && !key() && !state.signedIn && !state.local) {
      await signInAsIs().catch(() => session.set(state));
    } else if (state.signedIn) {
      await enter(state);
    } else {
      await renewOrShow(state);
    }
  } catch (error) {
    session.set({ error });
    setTimeout(() => hasServed || resume(), RETRY_AFTER);
  }
}
