import { capitalize } from '../../../../../kit/text.ts'
import type { BallotView, PaxosView, ServerView } from '../../../view-model/view-types.ts'
import { roundIn } from '../frame.ts'
import type { Pose } from '../Legislator.tsx'
import type { Speech } from '../Speeches.tsx'

/** The ballot that a server speaks about: the one that the user picked, its own open one, or the one that it promised. */
function ballotOf({ ballots }: PaxosView, { id, promised }: ServerView, picked: BallotView | undefined) {
  if (picked?.owner === id) return picked
  return (
    ballots.find(({ owner, isOpen }) => owner === id && isOpen) ?? ballots.find(({ ballot }) => ballot === promised)
  )
}

export function poseOf(view: PaxosView, server: ServerView, column: number, picked: BallotView | undefined): Pose {
  const row = ballotOf(view, server, picked)
  const isGlad = server.learned !== null
  if (row === undefined) return { isGlad }
  if (row.owner !== server.id)
    return { isGlad, gaze: Math.sign(view.servers.findIndex(({ id }) => id === row.owner) - column) }
  const { wanted, value } = row
  const isOver = row !== picked && (wanted === null || (isGlad && !row.isOpen))
  return {
    isGlad,
    flag: isOver ? null : (value ?? wanted),
    dropped: value !== null && value.text !== wanted?.text ? wanted : null,
  }
}

export function speechOf(view: PaxosView, server: ServerView, column: number, picked?: BallotView): Speech | null {
  if (server.status === 'down') return null
  const row = ballotOf(view, server, picked)
  const { learned } = server
  const isRunning = row !== undefined && (row.isOpen || row === picked)
  if (row?.owner === server.id && row.wanted !== null && (isRunning || learned === null))
    return { ...proposerSpeech(row, row.wanted.text), isMain: row === (picked ?? view.ballots[0]) }
  if (learned !== null && !isRunning) {
    const gaveUp = row?.owner === server.id && row.wanted !== null && row.wanted.text !== learned.text
    const text = gaveUp ? `I had to drop ${row.wanted?.text}.` : undefined
    return { title: `${capitalize(learned.text)} is chosen.`, text, hue: learned.hue, isMain: row?.owner === server.id }
  }
  return row === undefined ? null : acceptorSpeech(view, row, column)
}

function proposerSpeech({ ballot, value, wanted, isOpen, boundBy, reports, owner }: BallotView, wish: string): Speech {
  if (value === null)
    return isOpen
      ? { title: `I want ${wish}.`, text: `Promise to follow round ${roundIn(ballot)}?`, hue: wanted?.hue }
      : { title: 'I was overtaken.', text: `I gave up round ${roundIn(ballot)}.` }
  const { hue, text } = value
  if (boundBy === null) return { title: `Vote for ${text}!`, text: 'I heard of no earlier vote.', hue }
  const witness = reports.find(({ vote }) => vote?.ballot === boundBy)?.from
  const reason = `${witness === owner ? 'I' : witness} voted ${text}: it may have won.`
  return { title: text === wish ? `Vote for ${text}!` : `I switch to ${text}!`, text: reason, hue }
}

function acceptorSpeech({ ballots, servers }: PaxosView, row: BallotView, column: number): Speech {
  const isOrphaned = !row.isOpen && servers.find(({ id }) => id === row.owner)?.status === 'down'
  const last = ballots.find(({ cells }) => cells[column]?.kind === 'voted')
  const { text = '', hue = null } = last?.value ?? {}
  if (last === row)
    return { title: `I voted ${text}.`, text: row.isOpen ? undefined : 'Did it win? I don’t know.', hue }
  if (last !== undefined) return { title: 'I promise.', text: `But I already voted ${text}.`, hue }
  if (isOrphaned) return { title: 'Hello?', text: 'No vote request came.' }
  return { title: 'I promise.', text: 'I will ignore older rounds.' }
}
