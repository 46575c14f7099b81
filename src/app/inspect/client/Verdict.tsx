import { useMemo } from 'react'
import type { Partition } from '../../../check/linearizability/linearizability.ts'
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
import { LINEARIZABLE, VERDICT_SIGNS, VerdictBox } from './verdict-parts.tsx'
import { counted } from '../words.ts'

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
    <VerdictBox
      verdict={verdict}
      heading={verdict === null ? 'Judging …' : LINEARIZABLE[verdict]}
      reason={judged && sentence(told, judged, promise)}
      data-excused={excused || undefined}
      data-judged={judged?.operations.length ?? 0}
    >
      {parts.length > 1 && (
        <ul className="verdict-keys row plain-list" aria-label="Key by key">
          {parts.slice(0, KEYS).map((part) => (
            <li key={valueText(part.key)} data-verdict={part.verdict}>
              <Icon name={VERDICT_SIGNS[part.verdict]} size={12} />
              {valueText(part.key)}
              <span className="visually-hidden">: {LINEARIZABLE[part.verdict]}</span>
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
    </VerdictBox>
  )
}

/** Takes the place of a good verdict while no answer shows a lost write. */
export const UnseenLoss = () => (
  <VerdictBox
    verdict="illegal"
    heading="A confirmed write is lost"
    reason="No answer has shown it, so the history is still linearizable."
  />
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

function sentence({ bars }: DrawnHistory, judged: Judged, promise: VerdictProps['promise']): string {
  const { found, operations } = judged
  const count = counted(operations.length, 'operation')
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
        <button type="button" className="verdict-who text-link" title="Show it below" onClick={() => onPoint([bar])}>
          {bar.client}: {bar.text} · {bar.told}
        </button>
      )}{' '}
      cannot be placed. The longest order of the others ({part.longest.length}) leaves {key} = {valueText(state)}.
    </>
  )
}

function stateAfter(told: DrawnHistory, operations: readonly Operation[], order: readonly number[]): unknown {
  const { model, initial } = told
  if (model === null) return undefined
  const { init, step } = modelNamed(model, initial)
  let state: unknown = init()
  for (const place of order) state = step(state, operations[place]?.input, operations[place]?.output)
  return state
}
