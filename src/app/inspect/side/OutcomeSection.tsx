import { formatInstant } from '../../../base/units.ts'
import { badNews, resultText, type RunResult } from '../../../features/outcome/result.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { useOutcome } from '../../core/answers/outcome.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'

const MOST_SHOWN = 6

/** What has gone wrong up to the moment on screen, worst first. */
export function OutcomeSection() {
  const outcome = useOutcome(true)
  const news = badNews(outcome)
  const unchecked = outcome.filter(({ grade }) => grade === 'not checked')
  return (
    <section className="checks section" aria-labelledby="outcome-title">
      <h3 id="outcome-title">So far</h3>
      {news.length === 0 && <p>{outcome.length === 0 ? 'Checking…' : 'Nothing has gone wrong.'}</p>}
      <ul className="plain-list">
        {news.slice(0, MOST_SHOWN).map((result) => (
          <News key={result.id} result={result} />
        ))}
      </ul>
      {news.length > MOST_SHOWN && <p className="small-print">And {news.length - MOST_SHOWN} more.</p>}
      {unchecked.map((result) => (
        <p key={result.id} className="small-print">
          {resultText(result)}
        </p>
      ))}
    </section>
  )
}

function News({ result }: { result: RunResult }) {
  const { grade, subject, request, at } = result
  const isBroken = grade === 'broken'
  return (
    <li className="outcome-result" data-state={isBroken ? 'bad' : 'allowed'}>
      <span className="round-sign" role="img" aria-label={isBroken ? 'Broken promise' : 'Allowed'}>
        {isBroken ? '✕' : '⚠'}
      </span>
      <p>
        {request !== undefined && at !== undefined && `At ${formatInstant(at)}: `}
        {resultText(result)} {subject && <LinkButton onClick={() => askWhy(subject)}>Why?</LinkButton>}
      </p>
    </li>
  )
}
