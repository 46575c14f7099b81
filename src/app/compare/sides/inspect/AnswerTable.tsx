import { personAt, useSituation } from '../use-situation.ts'
import { formatInstant, type Micros } from '../../../../base/units.ts'
import type { ComparedAnswer, GivenAnswer } from '../../../../files/comparison/compared-answers.ts'
import type { Pair } from '../../../../files/comparison/comparison.ts'
import { answerOf, answersOfBoth, askedOf, lostIn, plainRequest } from '../answers.ts'
import { seekSides } from '../sides-controller.ts'
import type { SideShown } from '../sides-state.ts'
import { shortly } from '../shortly.ts'
import { type Kept, useKept } from '../use-kept.ts'

/** Every request so far, the newest first, with both answers and their latencies. */
export function AnswerTable({ sides }: { sides: Pair<SideShown> }) {
  const at = sides[0].frame?.moment.at ?? 0
  const rows = answersOfBoth(sides, at)
  const kept = [useKept(sides[0], at), useKept(sides[1], at)] as const
  const longest = Math.max(1, ...rows.flatMap(({ answers }) => answers.map((answer) => answer?.after ?? 0)))
  const { apart } = useSituation(sides)
  return (
    <div className="sides-answers">
      <table>
        <caption className="visually-hidden">What clients asked, and what either side answered</caption>
        <thead>
          <tr>
            <th scope="col">{sides[0].name}</th>
            <th scope="col">request</th>
            <th scope="col">{sides[1].name}</th>
          </tr>
        </thead>
        <tbody>
          {rows.toReversed().map((row) => (
            <Row key={row.id} row={row} kept={kept} longest={longest} sides={sides} apart={apart} />
          ))}
        </tbody>
      </table>
    </div>
  )
}

const askedText = (call: Micros, client: string, via: string | null): string =>
  `${formatInstant(call)} · ${client}${via === null ? '' : ` → ${via}`}`

interface RowProps {
  row: ComparedAnswer
  kept: Pair<Kept>
  longest: Micros
  sides: Pair<SideShown>
  apart: readonly string[]
}

function Row({ row, kept, longest, sides, apart }: RowProps) {
  const { id, client, via, call, answers, verdict } = row
  return (
    <tr data-verdict={verdict}>
      <Answer answer={worded(answers[0], sides[0], id)} stuck={stuckAt(kept[0], id)} longest={longest} />
      <th scope="row">
        <button type="button" title={`Show both at ${formatInstant(call)}`} onClick={() => seekSides(call)}>
          <strong>{plainRequest(...askedOf(sides, id))}</strong>
          {verdict === 'different' && <small className="sides-differs">answers differ</small>}
          <small className="dim" title={client}>
            {askedText(call, personAt(via, apart), via)}
          </small>
        </button>
      </th>
      <Answer answer={worded(answers[1], sides[1], id)} stuck={stuckAt(kept[1], id)} longest={longest} />
    </tr>
  )
}

const worded = (answer: GivenAnswer | null, side: SideShown, id: string): GivenAnswer | null =>
  answer === null || answer.verdict === 'waiting'
    ? answer
    : { ...answer, text: answerOf(side, id).text + (lostIn(side).includes(id) ? ', then lost' : '') }

const stuckAt = ({ stuck }: Kept, id: string): Kept['stuck'] => (stuck?.id === id ? stuck : null)

function Answer({ answer, stuck, longest }: { answer: GivenAnswer | null; stuck: Kept['stuck']; longest: Micros }) {
  if (answer === null) return <td className="dim">not asked</td>
  const { text, verdict, after } = answer
  const took = verdict === 'waiting' ? '' : `${verdict === 'open' ? 'timed out after' : 'after'} ${shortly(after)}`
  return (
    <td data-answer={verdict} data-stuck={stuck === null ? undefined : ''}>
      <span className="sides-answer">
        {text}
        {stuck !== null && ' (wrong)'}
      </span>
      <small
        className="dim"
        title={stuck === null ? undefined : 'No single order of all requests explains this answer'}
      >
        {stuck === null ? took : stuck.despite === null ? 'inconsistent' : `misses ${stuck.despite}`}
      </small>
      <i style={{ width: `${(100 * after) / longest}%` }} aria-hidden="true" />
    </td>
  )
}
