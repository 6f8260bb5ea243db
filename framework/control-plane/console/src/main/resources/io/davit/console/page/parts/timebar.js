// The slider for selecting a past revision.
import { html, useAsync, useEffect, useRef, useState } from '../ui.js';
import { kept, refreshKept, shownTime, useTimeOf } from '../api/time.js';
import { useKeys } from '../keys.js';
import { clock } from '../model/format.js';
import { adjust, link } from '../route.js';
import { t } from '../texts.js';

/** Throttles reloads while the slider is dragged. */
const SETTLE_AFTER = 120;

export function RevisionSlider({ label, value, text, min, max, onChange }) {
  const [dragged, setDragged] = useState();
  const pending = useRef({}).current;
  useEffect(() => () => clearTimeout(pending.timer), []);
  const drag = event => {
    pending.value = event.target.valueAsNumber;
    setDragged(pending.value);
    pending.timer ??= setTimeout(() => {
      pending.timer = undefined;
      onChange(pending.value);
      setDragged(undefined);
    }, SETTLE_AFTER);
  };
  return html`<input type="range" aria-label=${label} aria-valuetext=${text} min=${min} max=${max} value=${dragged ?? value} onInput=${drag} />`;
}

export function TimeBar({ at }) {
  const { error } = useAsync(refreshKept, [], 2000);
  const range = kept.use();
  const time = useTimeOf(at);
  useEffect(() => shownTime.set(at && time), [at, time]);
  const travel = revision => adjust({ at: revision >= kept.get().newest ? undefined : Math.max(kept.get().oldest, revision) });
  const step = by => async () => {
    if (!at) await refreshKept();
    travel((at ?? kept.get().newest) + by);
  };
  const toNow = () => adjust({ at: undefined });
  useKeys({ '[': step(-1), ']': step(1), n: toNow });
  const text = at ? t.time.moment(at, time && clock(time)) : error ? t.time.offline : t.time.live;
  return html`<section class="timebar ${at ? 'past' : error ? 'offline' : ''}" aria-label=${t.time.title}>
    <p class="moment">${text}</p>
    ${range && html`
      <button class="plain" aria-label=${t.time.back} title=${t.time.back} disabled=${at <= range.oldest} onClick=${step(-1)}>‹</button>
      <${RevisionSlider} label=${t.time.slider} text=${text} min=${range.oldest} max=${range.newest} value=${at ?? range.newest} onChange=${travel} />
      <button class="plain" aria-label=${t.time.forward} title=${t.time.forward} disabled=${!at} onClick=${step(1)}>›</button>`}
    ${at ? html`<div class="tools">
      <a class="button" href=${link(['compare'], { from: at, at: undefined })}>${t.time.since}</a>
      <button class="primary" onClick=${toNow}>${t.time.now}</button>
    </div>` : html`<p class="tools quiet">${t.time.hint}</p>`}
  </section>`;
}
