// The scale, restart and delete actions. Each asks for confirmation.
import { html, submit, useAction, useAsync } from '../ui.js';
import { json } from '../api/client.js';
import { pathOf } from '../api/kinds.js';
import { patch } from '../api/write.js';
import { Dialog, Problem, notify } from '../parts/basics.js';
import { t } from '../texts.js';

const RESTARTABLE = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];

const WRITES = {
  scale: (path, { replicas }) => patch(`${path}/scale`, { spec: { replicas: Number(replicas) } }),
  restart: path => patch(path, { spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } } } } }),
  delete: (path, { uid }) => json(path, { method: 'DELETE', body: { propagationPolicy: 'Background', preconditions: uid && { uid } } }),
};

export function actionsOf(kind) {
  return [kind.subresources.includes('scale') && 'scale', RESTARTABLE.includes(kind.id) && 'restart', kind.verbs.includes('delete') && 'delete'].filter(Boolean);
}

/** k9s-style shortcuts for an object: `show` opens a tab, and `act` starts an action. Past revisions are read-only. */
export function actionKeys(kind, at, { show, act }) {
  const action = name => !at && actionsOf(kind).includes(name) && (() => act(name));
  const isPod = kind.id === 'pods';
  return {
    d: () => show('summary'),
    y: () => show('yaml'),
    e: () => show('yaml', { edit: 'true' }),
    o: () => show('graph'),
    h: () => show('history'),
    l: isPod && (() => show('logs')),
    s: isPod ? () => show('shell') : action('scale'),
    r: action('restart'),
    'ctrl+d': action('delete'),
  };
}

export function ActionDialog({ kind, action, namespace, name, uid, onClose }) {
  const path = pathOf(kind, namespace, name);
  const texts = t.actions[action];
  const what = `${kind.kind} ${namespace ? `${namespace}/` : ''}${name}`;
  const writing = useAction();
  const scale = useAsync(async signal => action === 'scale' && json(`${path}/scale`, { signal }), []);
  const confirm = fields => writing.run(async () => {
    await WRITES[action](path, { ...fields, uid });
    notify(texts.done(what));
    onClose();
  });
  if (scale.loading) return null;
  return html`<${Dialog} title=${texts.title(what)} onClose=${onClose}>
    <form onSubmit=${submit(confirm)}>
      ${scale.value
        ? html`<label>${texts.hint}<input data-focus name="replicas" type="number" min="0" step="1" required defaultValue=${scale.value.spec.replicas ?? 0}
            onFocus=${event => event.target.select()} /></label>`
        : !scale.error && html`<p>${texts.hint}</p>`}
      <${Problem} error=${scale.error ?? writing.error} />
      <div class="buttons">
        <button type="button" data-focus=${!scale.value || undefined} onClick=${onClose}>${t.cancel}</button>
        <button class=${action === 'delete' ? 'primary danger' : 'primary'} disabled=${writing.busy || scale.error}>${texts.button}</button>
      </div>
    </form>
  <//>`;
}
