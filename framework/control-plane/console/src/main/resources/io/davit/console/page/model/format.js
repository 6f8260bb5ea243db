// Formats quantities, times and statuses like kubectl.

const FACTORS = { n: 1e-9, u: 1e-6, m: 1e-3, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15, E: 1e18, Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40, Pi: 2 ** 50, Ei: 2 ** 60 };

export function quantity(text = '0') {
  const [, digits, suffix] = /^(.*?)([numkMGTPE]|[KMGTPE]i)?$/.exec(String(text));
  return Number(digits) * (FACTORS[suffix] ?? 1) || 0;
}

export const isQuantity = text => /^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+|[numkMGTPE]|[KMGTPE]i)?$/.test(text);

export const rounded = value => String(Number(value.toPrecision(3)));

export const cores = value => (value && value < 1 ? `${rounded(value * 1000)}m` : rounded(value));

export function bytes(value) {
  const unit = ['Ti', 'Gi', 'Mi', 'Ki'].find(each => value >= FACTORS[each]);
  return unit ? rounded(value / FACTORS[unit]) + unit : String(Math.round(value));
}

export function age(then, now) {
  if (Number.isNaN(then)) return '';
  const seconds = Math.max(0, Math.floor((now - then) / 1000));
  if (seconds < 120) return `${seconds}s`;
  if (seconds < 3 * 3600) return `${Math.floor(seconds / 60)}m`;
  return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86400)}d`;
}

const SECONDS = { s: 1, m: 60, h: 3600, d: 86400, y: 365 * 86400 };

/** Parses an age such as `3m20s` to milliseconds; NaN for anything else. */
export function millisOf(text) {
  return /^(\d+[smhdy])+$/.test(text) ? text.match(/\d+./g).reduce((sum, part) => sum + parseInt(part, 10) * SECONDS[part.at(-1)] * 1000, 0) : NaN;
}

/** The time of day, with the date unless it is today. */
export function clock(time) {
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) return '';
  const day = date.toDateString() === new Date().toDateString() ? '' : `${date.toLocaleDateString('sv')} `;
  return day + date.toLocaleTimeString('en-GB');
}

const GOOD = /^(Running|Ready|Active|Bound|Available|Completed?|Succeeded|Verified|Established)$/;
const BAD = /Err|BackOff|Fail|OOMKilled|Evicted|NotReady|Lost|Invalid|Unknown|^Warning$/;
const BUSY = /^(Pending|ContainerCreating|PodInitializing|Terminating|Init:.*|Suspended|Released|SchedulingGated)$|SchedulingDisabled/;

/** Classifies a status value as `good`, `bad`, `busy` or none of these. */
export function toneOf(word) {
  if (BAD.test(word)) return 'bad';
  return BUSY.test(word) ? 'busy' : GOOD.test(word) ? 'good' : '';
}

/** Returns whether a ratio such as `1/3` is incomplete. */
export function isShort(cell) {
  const [, have, want] = /^(\d+)\/(\d+)$/.exec(cell) ?? [];
  return Number(have) < Number(want);
}

/** The conditions whose meaning is known, with their tones when true and when false. @type {[RegExp, string, string][]} */
const CONDITION_TONES = [
  [/^(Ready|Available|Healthy|Synced|Accepted|Programmed|ResolvedRefs|Established|NamesAccepted|AbleToScale|ScalingActive)$/, 'good', 'bad'],
  [/^(PodScheduled|PodReadyToStartContainers|Initialized|ContainersReady)$/, 'good', 'bad'],
  [/^(Complete|Succeeded|Verified|Approved)$/, 'good', ''],
  [/^(Stalled|Degraded|Error|Failed|FailureTarget|ReplicaFailure|Denied|MemoryPressure|DiskPressure|PIDPressure|NetworkUnavailable)$/, 'bad', 'good'],
  [/^(Reconciling|Paused|Suspended|ScalingLimited|DisruptionTarget)$/, 'busy', ''],
];

export function toneOfCondition({ type, status, reason }) {
  if (reason === 'ProgressDeadlineExceeded') return 'bad';
  const [, whenTrue, whenFalse] = CONDITION_TONES.find(([types]) => types.test(type)) ?? [];
  if (!whenTrue || reason === 'PodCompleted') return '';
  return status === 'True' ? whenTrue : status === 'False' ? whenFalse : 'busy';
}

/** Returns `{tone, text, message}` for what a custom resource reports about itself. It has no tone if it reports nothing known. */
export function healthOf({ metadata, status }) {
  if (metadata.deletionTimestamp) return { tone: 'busy', text: 'Terminating' };
  const conditions = itemsOf(status?.conditions);
  const ready = conditions.find(each => each.type === 'Ready') ?? conditions.find(each => each.type === 'Available');
  const decisive = [ready ?? {}, ...conditions].find(each => toneOfCondition(each) === 'bad') ?? ready;
  if (!decisive) return typeof status?.phase === 'string' ? { tone: toneOf(status.phase), text: status.phase } : {};
  const tone = toneOfCondition(decisive);
  const isOutdated = tone === 'good' && (decisive.observedGeneration ?? status.observedGeneration) < metadata.generation;
  return isOutdated ? {} : { tone, text: `${decisive.type}=${decisive.status}`, message: decisive.message || decisive.reason };
}

/** Formats a label selector for a query string. */
export function selectorText(selector) {
  const labels = selector.matchLabels ?? (selector.matchExpressions ? {} : selector);
  const expression = ({ key, operator, values }) =>
    ({ Exists: key, DoesNotExist: `!${key}` })[operator] ?? `${key} ${String(operator).toLowerCase()} (${values})`;
  return [...Object.entries(labels).map(([key, value]) => `${key}=${value}`), ...(selector.matchExpressions ?? []).map(expression)].join(',');
}

/** Returns the items of a list of maps, tolerating any other value, which custom resources may contain. */
export const itemsOf = list => (Array.isArray(list) ? list.filter(item => item !== null && typeof item === 'object') : []);
