import { who } from '../../../base/names.ts'
import { useState } from 'react'
import { chosenServer } from '../../core/chosen-server.ts'
import { useStore } from '../../core/store.ts'
import type { PageState } from '../../core/state.ts'
import { isByUser } from '../../core/time/next-stop.ts'
import { useThrottled } from '../../frame/controls/use-throttled.ts'

/** The minimum interval between announcements of the headline, unless the user acts in between. */
const SPOKEN_MS = 2_500
const REMEMBERED = 12

/** What only sets a run up is nobody's action, and a refused one has not happened. */
function lastAction({ stories, frame, run, lab }: PageState) {
  const line = stories.findLast(
    ({ tone, kind, seq }) => (tone === 'user' || kind === 'refusal') && seq <= (frame?.seq ?? 0),
  )
  if (line?.kind === 'refusal') return undefined
  return line?.at === lab?.engine.defaults.opensAt && !run?.commands.some(isByUser) ? undefined : line
}

/** Tells a screen reader the user's own action at once, and the headline with its reason at a pace that can be followed. */
export function Spoken({ text, reason }: { text: string; reason: string }) {
  const action = useStore(lastAction)
  const opened = useStore((s) => chosenServer(s)?.server)
  const done = action?.text ?? ''
  const lab = useStore((s) => s.lab?.engine.about.title)
  // A reason is spoken once, and not if it changes under the same headline.
  const [said, setSaid] = useState({ text, reason, earlier: [reason] })
  if (said.text !== text)
    setSaid({
      text,
      reason: said.earlier.includes(reason) ? '' : reason,
      earlier: [...said.earlier, reason].slice(-REMEMBERED),
    })
  const isAction = done !== '' && said.text.startsWith(done) && said.text.length <= done.length + 1
  const headline = useThrottled(`${isAction ? '' : said.text} ${said.reason}`.trim(), SPOKEN_MS, action?.seq)
  return (
    <div className="visually-hidden">
      <p aria-live="polite">{lab && `${lab} lab.`}</p>
      <p aria-live="polite">
        <span key={action?.seq}>{done}</span>
      </p>
      <p aria-live="polite">{headline}</p>
      <p aria-live="polite">{opened && `${who(opened)} is open beside the stage.`}</p>
    </div>
  )
}
