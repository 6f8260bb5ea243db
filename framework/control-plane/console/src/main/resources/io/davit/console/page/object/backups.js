// Backup runs and their verification results.
import { html } from '../ui.js';
import { kindById } from '../api/kinds.js';
import { useTable } from '../api/live.js';
import { bytes, clock, itemsOf } from '../model/format.js';
import { Badge, Card, Facts, Problem, SimpleTable, emptyText } from '../parts/basics.js';
import { objectLink } from '../route.js';
import { t } from '../texts.js';

const RUNS = 'backupruns.davit.io';

/** Returns `[tone, word, details]`. A backup only counts as good once its test restore has passed. */
function proofOf({ status = {} }) {
  const { verification, failure } = status;
  if (verification?.passed) return ['good', t.backups.verified, verification.message || t.backups.compared(verification.compared ?? 0)];
  if (verification) return ['bad', t.backups.notVerified, verification.message];
  if (failure) return ['bad', t.backups.failed, failure.message];
  return ['busy', t.backups.untested, itemsOf(status.conditions).find(each => each.status !== 'True')?.message];
}

export function BackupProof({ run }) {
  const [tone, word, details] = proofOf(run);
  const { status = {} } = run;
  return html`<${Card} title=${t.backups.proof} wide>
    <p class="verdict"><${Badge} tone=${tone}>${word}<//> ${details}</p>
    <${Facts} facts=${[
      [t.backups.tested, clock(status.verification?.time)],
      [t.backups.objects, status.objects],
      [t.backups.size, status.bytes && bytes(status.bytes)],
      [t.summary.revision, status.revision],
    ]} />
  <//>`;
}

export function BackupRuns({ namespace, backup, at }) {
  const { rows, loading, error } = useTable(kindById(RUNS), { namespace, at, whole: true });
  const line = ({ object: run, namespace: its, name }) => {
    const [tone, word, details] = proofOf(run);
    const { status = {}, spec } = run;
    return [
      html`<a href=${objectLink(RUNS, its, name)}>${name}</a>`, `${its}/${spec.backupRef?.name}`, clock(status.startTime),
      status.objects, status.bytes && bytes(status.bytes), html`<${Badge} tone=${tone}>${word}<//> ${details}`,
    ];
  };
  const runs = rows.filter(row => !backup || row.object.spec.backupRef?.name === backup).sort((one, other) => other.created - one.created);
  return html`<${Card} title=${t.backups.runs} wide><${Problem} error=${error} />
    <${SimpleTable} label=${t.backups.runs} columns=${t.backups.columns} rows=${runs.map(line)} empty=${emptyText({ loading, error }, t.backups.none)} />
  <//>`;
}
