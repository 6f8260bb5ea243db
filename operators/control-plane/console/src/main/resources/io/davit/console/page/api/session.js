// The session secret has two halves: an HttpOnly cookie, and a key that only this origin can read. See Sessions.java.
import { shared } from '../ui.js';

const STORED = 'key';
const OTHER_TABS_ANSWER_WITHIN = 100;
const tabs = new BroadcastChannel('davit-console');

/** `{signedIn, local}`, or `{error}`; undefined until the server responds. */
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

async function call(method, headers) {
  const response = await fetch('session', { method, headers });
  const body = await response.json();
  if (!response.ok) throw Object.assign(new Error(body.message), { code: response.status });
  return body;
}

const describe = () => call('GET', { 'Davit-Console-Key': key() });

async function begin(headers) {
  const begun = await call('POST', headers);
  sessionStorage.setItem(STORED, begun.key);
  tabs.postMessage({ key: begun.key });
  session.set(await describe());
}

export const signInWithCode = code => begin({ 'Davit-Console-Code': encodeURI(code.replaceAll(' ', '')) });
export const signInWithToken = token => begin({ Authorization: `Bearer ${encodeURI(token)}` });

/** Signs in with the browser's client certificate, or through an authenticating proxy. */
export const signInAsIs = () => begin({});

export async function signOut() {
  await call('DELETE', { 'Davit-Console-Key': key() });
  sessionStorage.setItem(STORED, '');
  tabs.postMessage({ key: '' });
  location.reload();
}

export function sessionEnded() {
  if (session.get()?.signedIn) session.set({ ...session.get(), signedIn: false, ended: true });
}

export async function resume() {
  try {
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
