// Traces a connection step by step.
import { html, submit } from '../ui.js';
import { Heading, Quiet } from '../parts/basics.js';
import { Explanation } from '../parts/explanation.js';
import { adjust } from '../route.js';
import { t } from '../texts.js';

export default function Connection({ namespace, at, params: { from = '', to = '', protocol = 'TCP' } }) {
  const query = { from, to, protocol, namespace: namespace || 'default' };
  return html`<${Heading} title=${t.views.connection} note=${query.namespace} />
    <div class="card">
      <${Quiet}>${t.connection.hint}<//>
      <form class="fields" onSubmit=${submit(adjust)}>
        <label>${t.connection.from}<input name="from" required defaultValue=${from} placeholder=${t.connection.fromHint} autocapitalize="off" /></label>
        <label>${t.connection.to}<input name="to" required defaultValue=${to} placeholder=${t.connection.toHint} autocapitalize="off" /></label>
        <label>${t.connection.protocol}<select name="protocol">${['TCP', 'UDP', 'SCTP'].map(name => html`<option defaultSelected=${name === protocol}>${name}</option>`)}</select></label>
        <button class="primary">${t.connection.explain}</button>
      </form>
      ${at && html`<${Quiet}>${t.time.presentOnly}<//>`}
      <div aria-live="polite">${from && to && html`<${Explanation} topic="connection" query=${query} every=${10_000} />`}</div>
    </div>`;
}
