import type { ProcessId } from '../../../../kit/index.ts'
import type { Row } from '../../protocol/member-list.ts'
import { type News, standingIn } from '../../protocol/messages.ts'
import type { Comparison } from '../../protocol/state.ts'
import { rowText } from '../../view-model/words.ts'

export const rowIn = (news: News): Row => ({ standing: standingIn(news), incarnation: news.incarnation })

const RANKS = { alive: 0, suspect: 1, dead: 2, left: 2 }

/** The two steps of a comparison, and what the server really did. */
export function comparisonWords({ news, before, after }: Comparison, holder: ProcessId) {
  const isTaken = after?.standing !== before?.standing || after?.incarnation !== before?.incarnation
  const taken = news.node === holder ? `${holder} refutes with` : 'The row becomes'
  const isWrong = isTaken && before !== undefined && after !== undefined && after.incarnation < before.incarnation
  return {
    color: isWrong ? 'var(--gossip-lost)' : isTaken ? 'var(--gossip-ping)' : undefined,
    steps: before === undefined ? [`${holder} had no row for ${news.node}`] : stepsOf(rowIn(news), before),
    result: isTaken
      ? `${isWrong ? '! The row wrongly becomes' : taken} ${rowText(after)}`
      : `The row stays ${rowText(after)}`,
  }
}

function stepsOf(news: Row, row: Row): string[] {
  const theirs = news.incarnation
  const mine = row.incarnation
  const outranks = RANKS[news.standing] > RANKS[row.standing]
  const state = `State: ${news.standing} ${outranks ? 'outranks' : 'does not outrank'} ${row.standing}`
  if (theirs === mine) return [`Incarnation: ${theirs} = ${mine}, a tie`, state]
  if (theirs < mine) return [`Incarnation: ${theirs} < ${mine}, the news is older`, 'State: does not matter']
  return [
    `Incarnation: ${theirs} > ${mine}, the news is newer`,
    news.standing === 'alive' ? 'State: a newer “alive” beats any' : state,
  ]
}
