import { html, submit, useAction } from '../ui.js';
import { signInAsIs, signInWithCode, signInWithPassword, signInWithProvider, signInWithToken } from '../api/session.js';
import { Heading, Problem, Quiet } from '../parts/basics.js';
import { t } from '../texts.js';

export function SignIn({ state }) {
  const attempt = useAction();
  const signIn = (how, refusal) => attempt.run(() => how().catch(error => {
    throw error.code === 401 ? new Error(refusal) : error;
  }));
  const hasAccounts = state.provider || state.passwords;
  const withCode = html`<form onSubmit=${submit(({ code }) => signIn(() => signInWithCode(code), t.signIn.wrongCode))}>
    ${state.local ? html`<p>${t.signIn.localHint}</p>` : html`<p>${t.signIn.hint}</p><pre class="text message">${state.application ? t.signIn.applicationCommand : t.signIn.command}</pre>`}
    <label>${t.signIn.code}<input name="code" class="code" required autofocus=${!hasAccounts} autocomplete="one-time-code" spellcheck=${false} /></label>
    <button class=${hasAccounts ? '' : 'primary'} disabled=${attempt.busy}>${t.signIn.submit}</button>
  </form>`;
  const withProvider = state.provider && html`<form onSubmit=${submit(() => attempt.run(signInWithProvider))}>
    <button class="primary provider" autofocus disabled=${attempt.busy}>${t.signIn.withProvider(state.provider)}</button>
  </form>`;
  const withPassword = state.passwords && html`<form onSubmit=${submit(({ user, password }) => signIn(() => signInWithPassword(user, password), t.signIn.wrongPassword))}>
    <label>${t.signIn.user}<input name="user" required autofocus=${!state.provider} autocomplete="username" autocapitalize="off" /></label>
    <label>${t.signIn.password}<input name="password" type="password" required autocomplete="current-password" /></label>
    <button class=${state.provider ? '' : 'primary'} disabled=${attempt.busy}>${t.signIn.submit}</button>
  </form>`;
  return html`<main class="sign-in"><div class="card">
    <img src="icon.svg" alt="" />
    <${Heading} title=${t.signIn.title} />
    ${state.ended && html`<${Quiet}>${t.signIn.ended}<//>`}
    ${hasAccounts ? [withProvider, withPassword] : withCode}
    <${Problem} error=${attempt.error ?? state.error} />
    ${!state.local && html`<details>
      <summary>${hasAccounts ? t.signIn.otherThanProvider : t.signIn.other}</summary>
      ${hasAccounts && withCode}
      <form onSubmit=${submit(({ token }) => signIn(() => signInWithToken(token.trim()), t.signIn.wrongToken))}>
        <label>${t.signIn.token}<input name="token" type="password" required autocomplete="off" /></label>
        <button disabled=${attempt.busy}>${t.signIn.withToken}</button>
        <button type="button" onClick=${() => signIn(signInAsIs, t.signIn.noCertificate)}>${t.signIn.withCertificate}</button>
      </form>
    </details>`}
  </div></main>`;
}
