import { useRef, useState } from 'react'
import type { Finding } from '../../../../check/transactions/finding.ts'
import type { LevelVerdict, TransactionVerdict } from '../../../../check/transactions/judge.ts'
import { caveats, placeText } from '../../../../check/transactions/report-words.ts'
import { Icon } from '../../../../ui/icons.tsx'
import { NUMBERS } from '../../../../ui/numbers.ts'
import { FirstValue } from '../FirstValue.tsx'
import { RUNG_WORDS } from '../level-words.ts'
import { readHistory } from '../read-history.ts'
import { CyclePicture } from './CyclePicture.tsx'
import { FileTitle, VERDICT_SIGNS, VerdictBox } from '../verdict-parts.tsx'
import '../level-ladder.css'
import './transactions-panel.css'

interface PanelProps {
  name: string
  text: string
  /** Without given first values. */
  verdict: TransactionVerdict
}

/** The transactions in a file: whether a serial order explains them, what went wrong, and which levels allow that. */
export function TransactionsPanel(file: PanelProps) {
  const { name } = file
  const { verdict, hint, give } = useFirstValues(file)
  const { counts, data, findings, levels, unordered } = verdict
  const { verdict: word, brokenBy, why } = levels.find(({ level }) => level === 'serializable') as LevelVerdict
  const worst = findings[brokenBy ?? -1]
  const title = word === 'ok' && unordered.serializable.length > 0 ? 'No anomaly found' : TITLES[word]
  const reason = (
    <>
      {word === 'ok' && 'No dependency that the reads show contradicts a serial order.'}
      {why}
      {worst !== undefined && `No serial order explains what was read: ${worst.common} (${worst.name}).`}
    </>
  )
  return (
    <section className="client-history" aria-label={`The transactions in ${name}`}>
      <FileTitle name={name}>
        <p className="dim">
          Transactions over {data === 'list-append' ? 'lists' : 'registers'}: {NUMBERS.format(counts.committed)}{' '}
          committed, {NUMBERS.format(counts.aborted)} aborted, {NUMBERS.format(counts.unknown)} unknown.
        </p>
        <FirstValue initial="" hint={hint} onChange={(text) => void give(text)} />
      </FileTitle>
      <VerdictBox verdict={word} heading={title} reason={reason} />
      {findings.map((finding) => (
        <FindingPart key={`${finding.name} ${finding.why}`} finding={finding} />
      ))}
      <Levels verdict={verdict} />
      {caveats(verdict, 'serializable').map((text) => (
        <p key={text} className="anomaly-limit dim">
          {text}
        </p>
      ))}
    </section>
  )
}

const TITLES = { ok: 'Serializable', illegal: 'Not serializable', unknown: 'Undecided' } as const
const RUNGS = { ok: 'ok', illegal: 'broken', unknown: 'open' } as const

/** Judges the file again whenever the user gives first values. */
function useFirstValues({ name, text, verdict }: PanelProps) {
  const [shown, show] = useState({ verdict, hint: HINT })
  const latest = useRef('')
  async function give(initial: string): Promise<void> {
    latest.current = initial
    show({ verdict, hint: 'Judging …' })
    const read = await readHistory(text, name, initial)
    if (latest.current !== initial) return
    if (!read.ok) show({ verdict, hint: read.error })
    else if ('verdict' in read.value) show({ verdict: read.value.verdict, hint: HINT })
  }
  return { ...shown, give }
}

const HINT = 'What each key holds before anybody writes, or a map such as {x 10, y 20}.'

function FindingPart({ finding }: { finding: Finding }) {
  const { name, common, why, count, edges, transactions } = finding
  return (
    <section className="anomaly" aria-label={`${common} (${name})`}>
      <h4>
        {common} <span className="dim mono">{name}</span>
      </h4>
      {why !== null && (
        <p>
          {why} {count > 1 && `The first of ${NUMBERS.format(count)} cases.`}
        </p>
      )}
      {edges.length > 0 && (
        <>
          <CyclePicture edges={edges} />
          <ol className="anomaly-proofs plain-list">
            {edges.map((edge) => (
              <li key={`${edge.from} ${edge.to}`}>
                <strong className="mono">
                  {edge.from} {edge.kind} {edge.to}
                </strong>{' '}
                {edge.why}
              </li>
            ))}
          </ol>
        </>
      )}
      <dl className="anomaly-who">
        {transactions.map((one) => (
          <div key={one.name}>
            <dt className="mono">{one.name}</dt>
            <dd>
              {one.steps.join('; ')} <span className="dim">({placeText(one)})</span>
            </dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

function Levels({ verdict: { levels, findings } }: { verdict: TransactionVerdict }) {
  const told = levels.find(({ level }) => level === 'serializable')?.why
  const reasons = new Set(levels.flatMap(({ why }) => (why === null || why === told ? [] : why)))
  return (
    <section className="ladder" aria-labelledby="isolation-title">
      <h3 id="isolation-title" className="small-heading">
        Levels of isolation that it keeps
      </h3>
      <ol className="plain-list">
        {levels.toReversed().map(({ level, verdict, brokenBy }) => (
          <li key={level} data-level={level} data-verdict={RUNGS[verdict]}>
            <Icon name={VERDICT_SIGNS[verdict]} size={13} />
            <p>
              <strong>{level.replaceAll('-', ' ')}</strong> <em>{RUNG_WORDS[RUNGS[verdict]]}</em>
              {brokenBy !== null && <span className="dim"> by {findings[brokenBy]?.common}</span>}
            </p>
          </li>
        ))}
      </ol>
      {[...reasons].map((why) => (
        <p key={why} className="dim">
          {why}
        </p>
      ))}
    </section>
  )
}
