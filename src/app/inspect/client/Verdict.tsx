import { useMemo } from 'react'
import type { Partition, Verdict as Word } from '../../../check/linearizability/linearizability.ts'
import { ignoredText } from '../../../check/linearizability/unusable.ts'
import { modelNamed } from '../../../check/models.ts'
import type { Operation } from '../../../check/operation.ts'
import type { HistoryReader } from '../../../check/reader.ts'
import { valueText } from '../../../check/words.ts'
import { Icon } from '../../../ui/icons.tsx'
import type { Judged } from './judge-client.ts'
import { LEVEL_WORDS } from './level-words.ts'
import { NUMBERS } from '../../../ui/numbers.ts'
import type { Bar, DrawnHistory } from './diagram/track.ts'

interface VerdictProps {
  told: DrawnHistory
  judged: Judged | null
  promise: HistoryReader['promises'] | null
  onPoint(bars: readonly Bar[]): void
}

/** The overall verdict, the verdict per key, and the counterexamples. */
export function Verdict({ told, judged, promise, onPoint }: VerdictProps) {
  if (told.model === null) {
    return <p className="verdict-none dim">This lab makes its clients no promise that could be judged.</p>
  }
  const verdict = judged?.found.verdict ?? null
  const parts = byUrgency(judged)
  const excused = verdict === 'illegal' && judged !== null && isExcused(judged, promise)
  return (
    <div
      className="verdict"
      data-verdict={verdict ?? 'open'}
      data-excused={excused || undefined}
      data-judged={judged?.operations.length ?? 0}
    >
      <p className="verdict-line">
        <span className="verdict-sign">{verdict !== null && <Icon name={SIGNS[verdict]} />}</span>
        <strong role="status">{verdict === null ? 'Judging …' : TITLES[verdict]}</strong>
        <span className="dim">{judged !== null && sentence(told, judged, promise)}</span>
      </p>
      {parts.length > 1 && (
        <ul className="verdict-keys" aria-label="Key by key">
          {parts.slice(0, KEYS).map((part) => (
            <li key={valueText(part.key)} data-verdict={part.verdict}>
              <Icon name={SIGNS[part.verdict]} size={12} />
              {valueText(part.key)}
              <span className="visually-hidden">: {TITLES[part.verdict]}</span>
            </li>
          ))}
          {parts.length > KEYS && <li>and {NUMBERS.format(parts.length - KEYS)} more</li>}
        </ul>
      )}
      {judged !== null &&
        parts.slice(0, PROOFS).map((part) =>
          part.verdict === 'illegal' ? (
            <p key={valueText(part.key)} className="verdict-proof">
              <Proof told={told} judged={judged} part={part} onPoint={onPoint} />
            </p>
          ) : null,
        )}
    </div>
  )
}

/** Takes the place of a good verdict while no answer shows a lost write. */
export const UnseenLoss = () => (
  <div className="verdict" data-verdict="illegal">
    <p className="verdict-line">
      <span className="verdict-sign">
        <Icon name={SIGNS.illegal} />
      </span>
      <strong role="status">A confirmed write is lost</strong>
      <span className="dim">No answer has shown it, so the history is still linearizable.</span>
    </p>
  </div>
)

/** Maximum numbers of keys and counterexamples shown. */
const KEYS = 60
const PROOFS = 5

/** Keeps the original order. If there are too many to show, the bad ones are preferred. */
function byUrgency(judged: Judged | null): readonly Partition[] {
  const parts = judged?.found.partitions ?? []
  return parts.length > PROOFS ? parts.toSorted((a, b) => URGENCY[a.verdict] - URGENCY[b.verdict]) : parts
}

const URGENCY = { illegal: 0, unknown: 1, ok: 2 } as const
const SIGNS = { ok: 'check', illegal: 'close', unknown: 'question' } as const
const TITLES: Record<Word, string> = { ok: 'Linearizable', illegal: 'Not linearizable', unknown: 'Undecided' }

function sentence({ bars }: DrawnHistory, judged: Judged, promise: VerdictProps['promise']): string {
  const { found, operations } = judged
  const count = `${NUMBERS.format(operations.length)} ${operations.length === 1 ? 'operation' : 'operations'}`
  if (found.verdict === 'ok') return `One order of ${count} explains every answer.`
  if (found.verdict === 'illegal') return `No order of ${count} explains every answer. ${kept(judged, promise)}`
  if (found.ignored !== undefined)
    return ignoredText(found.ignored, (place) => bars.find((bar) => bar.place === place)?.id ?? '')
  return `${count} are too much to tell: the search gave up after ${NUMBERS.format(found.steps)} steps.`
}

/** Whether the history meets the weaker level that the store guarantees. */
const isExcused = ({ ladder }: Judged, promise: VerdictProps['promise']): boolean =>
  promise !== null && ladder?.rungs.find(({ level }) => level === promise)?.verdict !== 'broken'

function kept({ ladder }: Judged, promise: VerdictProps['promise']): string {
  if (ladder === null) return ''
  const names = ladder.strongest.map((level) => LEVEL_WORDS[level].name.toLowerCase())
  const isOpen = ladder.rungs.some(({ verdict }) => verdict === 'open')
  const none = isOpen ? 'Whether it keeps a weaker promise is open.' : 'It keeps no weaker promise, either.'
  const keeps = names.length === 0 ? none : `It keeps: ${names.join(', ')}.`
  if (promise === null || promise === 'linearizable') return keeps
  return `${keeps} This lab promises no more than ${LEVEL_WORDS[promise].name.toLowerCase()}.`
}

interface ProofProps {
  told: DrawnHistory
  judged: Judged
  part: Extract<Partition, { verdict: 'illegal' }>
  onPoint(bars: readonly Bar[]): void
}

/** Shows the state after the longest valid order, and the operation that cannot follow it. */
function Proof({ told, judged: { operations }, part, onPoint }: ProofProps) {
  const bar = told.bars.find(({ place }) => place === part.stuck)
  const state = useMemo(() => stateAfter(told, operations, part.longest), [told, operations, part])
  const key = part.key === null ? 'the value' : valueText(part.key)
  return (
    <>
      {bar === undefined ? (
        'One operation'
      ) : (
        <button type="button" className="verdict-who" title="Show it below" onClick={() => onPoint([bar])}>
          {bar.client}: {bar.text} · {bar.told}
        </button>
      )}{' '}
      cannot be placed. The longest order of the others ({part.longest.length}) leaves {key} = {valueText(state)}.
    </>
  )
}

function stateAfter(
  { model, initial }: DrawnHistory,
  operations: readonly Operation[],
  order: readonly number[],
): unknown {
  if (model === null) return undefined
  const { init, step } = modelNamed(model, initial)
  let state: unknown = init()
  for (const place of order) state = step(state, operations[place]?.input, operations[place]?.output)
  return state
}
