// Hash-based routing: #/VIEW/PART/…?ns=NAMESPACE&at=REVISION
import { shared } from './ui.js';

function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function read() {
  const [path, query = ''] = location.hash.replace(/^#\/?/, '').split(/\?(.*)/s);
  const params = Object.fromEntries(new URLSearchParams(query));
  const at = /^[1-9]\d*$/.test(params.at ?? '') ? Number(params.at) : undefined;
  return { parts: path.split('/').map(decode), params, namespace: params.ns ?? '', at };
}

export const route = shared(read());
addEventListener('hashchange', () => route.set(read()));

function address(parts, params) {
  const query = new URLSearchParams(Object.entries(params).filter(([, value]) => value)).toString();
  return `#/${parts.map(encodeURIComponent).join('/')}${query && `?${query}`}`;
}

/** Returns the URL of another view, keeping the namespace and revision unless `params` override them. */
export function link(parts, params = {}) {
  const { namespace, at } = route.get();
  return address(parts, { ns: namespace, at, ...params });
}

export function objectLink(kindId, namespace, name, tab = '', params = {}) {
  return link(['object', kindId, namespace || '-', name, ...(tab ? [tab] : [])], params);
}

export function go(target) {
  location.hash = target;
}

/** Changes the current view's parameters without adding a browser history entry. */
export function adjust(params) {
  const now = route.get();
  history.replaceState(null, '', address(now.parts, { ...now.params, ...params }));
  route.set(read());
}
