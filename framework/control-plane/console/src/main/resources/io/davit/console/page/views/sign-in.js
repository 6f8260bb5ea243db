import { html, submit, useAction } from '../ui.js';
import { signInAsIs, signInWithCode, signInWithProvider, signInWithToken } from '../api/session.js';
import { Heading, Problem, Quiet } from '../parts/basics.js';
import { t } from '../texts.js';

export function SignIn({ state }) {
  const attempt = useAction();
  const signIn = (how, refusal) => attempt.run(() => how().catch(error => {
    throw error.code === 401 ? new Error(refusal) : error;
  }));
  const withCode = html`<form onSubmit=${submit(({ code }) => signIn(() => signInWithCode(code), t.signIn.wrongCode))}>
    ${state.local ? html`<p>${t.signIn.localHint}</p>` : html`<p>${t.signIn.hint}</p><pre class="text">${t.signIn.command}</pre>`}
    <label>${t.signIn.code}<input name="code" class="code" required autofocus=${!state.provider} autocomplete="one-time-code" spellcheck=${false} /></label>
    <button class=${state.provider ? '' : 'primary'} disabled=${attempt.busy}>${t.signIn.submit}</button>
  </form>`;
  const withProvider = state.provider && html`<form onSubmit=${submit(() => attempt.run(signInWithProvider))}>
    <button class="primary provider" autofocus disabled=${attempt.busy}>${t.signIn.withProvider(state.provider)}</button>
  </form>`;
  return html`<main class="sign-in"><div class="card">
    <img src="icon.svg" alt="" />
    <${Heading} title=${t.signIn.title} />
    ${state.ended && html`<${Quiet}>${t.signIn.ended}<//>`}
    ${withProvider || withCode}
    <${Problem} error=${attempt.error ?? state.error} />
    ${!state.local && html`<details>
      <summary>${withProvider ? t.signIn.otherThanProvider : t.signIn.other}</summary>
      ${withProvider && withCode}
      <form onSubmit=${submit(({ token }) => signIn(() => signInWithToken(token.trim()), t.signIn.wrongToken))}>
        <label>${t.signIn.token}<input name="token" type="password" required autocomplete="off" /></label>
        <button disabled=${attempt.busy}>${t.signIn.withToken}</button>
        <button type="button" onClick=${() => signIn(signInAsIs, t.signIn.noCertificate)}>${t.signIn.withCertificate}</button>
      </form>
    </details>`}
  </div></main>`;
}
