// The actions on an object, such as scale and delete. Each asks for confirmation.
import { html, submit, useAction, useAsync } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { json } from '../api/client.js';
import { kindById, pathOf } from '../api/kinds.js';
import { MANAGER, patch } from '../api/write.js';
import { Dialog, Problem, notify } from '../parts/basics.js';
import { t } from '../texts.js';
import { DrainDialog } from './drain.js';

const RESTARTABLE = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];

const toPatch = (kind, target) => [permission('patch', kind, target)];

/** Like `kubectl create job --from=cronjob/NAME`. */
async function trigger(path) {
  const { apiVersion, kind, metadata: { namespace, name, uid }, spec: { jobTemplate } } = await json(path);
  const metadata = {
    generateName: `${name}-manual-`,
    labels: jobTemplate.metadata?.labels,
    annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...jobTemplate.metadata?.annotations },
    ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
  };
  await json(pathOf(kindById('jobs.batch'), namespace), { method: 'POST', query: MANAGER, body: { apiVersion, kind: 'Job', metadata, spec: jobTemplate.spec } });
}

/** Returns why a restart would replace no pod, if so. */
function restartObstacle({ spec: { paused, replicas, updateStrategy } }) {
  if (paused) return t.actions.restart.paused;
  if (replicas === 0) return t.actions.restart.noReplicas;
  if (updateStrategy?.type === 'OnDelete') return t.actions.restart.onDelete;
  return updateStrategy?.rollingUpdate?.partition >= replicas ? t.actions.restart.partition : undefined;
}

/** An action that sets a boolean field of the spec, for objects in which it has the other value. */
const setting = (kindId, field, value) => ({
  appliesTo: (kind, object) => kind.id === kindId && Boolean(object.spec?.[field]) !== value,
  needs: toPatch,
  write: path => patch(path, { spec: { [field]: value } }),
});

/** For each action: the objects it `appliesTo`, the permissions it `needs`, what its dialog `reads`, an `obstacle` in that, and its `write` or its own `dialog`. */
const ACTIONS = {
  scale: {
    appliesTo: kind => kind.subresources.includes('scale'),
    needs: (kind, target) => ['get', 'patch'].map(verb => permission(verb, kind, { ...target, subresource: 'scale' })),
    reads: path => `${path}/scale`,
    write: (path, { replicas }) => patch(`${path}/scale`, { spec: { replicas: Number(replicas) } }),
  },
  restart: {
    appliesTo: kind => RESTARTABLE.includes(kind.id),
    needs: (kind, target) => ['get', 'patch'].map(verb => permission(verb, kind, target)),
    reads: path => path,
    obstacle: restartObstacle,
    write: path => patch(path, { spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } } } } }),
  },
  trigger: {
    appliesTo: kind => kind.id === 'cronjobs.batch' && kindById('jobs.batch'),
    needs: (kind, { namespace }) => [permission('create', kindById('jobs.batch'), { namespace })],
    write: trigger,
  },
  suspend: setting('cronjobs.batch', 'suspend', true),
  resume: setting('cronjobs.batch', 'suspend', false),
  cordon: setting('nodes', 'unschedulable', true),
  uncordon: setting('nodes', 'unschedulable', false),
  drain: {
    appliesTo: kind => kind.id === 'nodes',
    needs: (kind, target) => [...toPatch(kind, target), permission('list', kindById('pods')), permission('create', kindById('pods'), { subresource: 'eviction' })],
    dialog: DrainDialog,
  },
  delete: {
    appliesTo: kind => kind.verbs.includes('delete'),
    needs: (kind, target) => [permission('delete', kind, target)],
    write: (path, { uid }) => json(path, { method: 'DELETE', body: { propagationPolicy: 'Background', preconditions: uid && { uid } } }),
  },
};

/** The buttons for the actions that apply to an object and that the user may perform. */
export function ActionButtons({ kind, object, onChosen }) {
  const names = Object.keys(ACTIONS).filter(name => ACTIONS[name].appliesTo(kind, object));
  const allowed = useAllowed(Object.fromEntries(names.map(name => [name, ACTIONS[name].needs(kind, object.metadata)])));
  return names.filter(name => allowed[name])
    .map(name => html`<button class=${name === 'delete' ? 'danger' : ''} onClick=${() => onChosen(name)}>${t.actions[name].button}</button>`);
}

/** k9s-style shortcuts for an object: `show` opens a tab, and `act` starts an action. Past revisions are read-only. */
export function actionKeys(kind, at, { show, act }) {
  const action = name => !at && ACTIONS[name].appliesTo(kind) && (() => act(name));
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
  // a shortcut opens the dialog without a button
  const { allowed } = useAllowed({ allowed: ACTIONS[action].needs(kind, { namespace, name }) });
  const { reads, obstacle, write } = ACTIONS[action];
  const current = useAsync(async signal => reads && json(reads(path), { signal }), []);
  const scale = action === 'scale' && current.value;
  const partition = current.value?.spec.updateStrategy?.rollingUpdate?.partition;
  const confirm = fields => writing.run(async () => {
    const written = await write(path, { ...fields, uid });
    notify(obstacle?.(written) ?? texts.done(what));
    onClose();
  });
  if (current.loading || allowed === undefined) return null;
  const refusal = allowed ? current.value && obstacle?.(current.value) : t.errors.forbidden;
  if (refusal) return html`<${Dialog} title=${texts.title(what)} onClose=${onClose}><${Problem} error=${{ message: refusal }} /><//>`;
  if (ACTIONS[action].dialog) return html`<${ACTIONS[action].dialog} name=${name} what=${what} onClose=${onClose} />`;
  return html`<${Dialog} title=${texts.title(what)} onClose=${onClose}>
    <form onSubmit=${submit(confirm)}>
      ${scale
        ? html`<label>${texts.hint}<input data-focus name="replicas" type="number" min="0" step="1" required defaultValue=${scale.spec.replicas ?? 0}
            onFocus=${event => event.target.select()} /></label>`
        : !current.error && html`<p>${texts.hint} ${partition > 0 && t.actions.restart.partly(partition)}</p>`}
      <${Problem} error=${current.error ?? writing.error} />
      <div class="buttons">
        <button type="button" data-focus=${!scale || undefined} onClick=${onClose}>${t.cancel}</button>
        <button class=${action === 'delete' ? 'primary danger' : 'primary'} disabled=${writing.busy || current.error}>${texts.button}</button>
      </div>
    </form>
  <//>`;
}
