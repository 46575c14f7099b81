import { capitalize } from '../../../../../kit/index.ts'
import type { BallotView, PaxosView, ServerView } from '../../../view-model/view-types.ts'
import { roundIn, winnersOf } from '../../../view-model/ballots.ts'
import type { Pose } from '../Legislator.tsx'
import type { Speech } from '../Speeches.tsx'

/** The ballot that a server speaks about: the one that the user picked, its own open one, or the one that it promised. */
function ballotOf({ ballots }: PaxosView, { id, promised }: ServerView, picked: BallotView | undefined) {
  if (picked?.owner === id) return picked
  return (
    ballots.find(({ owner, isOpen }) => owner === id && isOpen) ?? ballots.find(({ ballot }) => ballot === promised)
  )
}

/** The values are colours and a crashed server is grey, so a server that stands for no value is bronze. */
const BRONZE = '#94683f'

/** A proposer has the colour of its flag, and a server that knows the result has the result's. */
export function poseOf(view: PaxosView, server: ServerView, picked: BallotView | undefined): Pose {
  const row = ballotOf(view, server, picked)
  const isGlad = server.learned !== null
  const face = winnersOf(view).length > 1 ? 'worried' : isGlad ? 'happy' : 'calm'
  const pose: Pose = { face, hue: server.learned?.hue ?? null, neutral: BRONZE }
  if (row?.owner !== server.id) return pose
  const { wanted, value } = row
  const isOver = row !== picked && (wanted === null || (isGlad && !row.isOpen))
  const flag = isOver ? null : (value ?? wanted)
  return {
    ...pose,
    ...(flag && { hue: flag.hue }),
    flag,
    dropped: value !== null && value.text !== wanted?.text ? wanted : null,
  }
}

const lastVote = ({ ballots }: PaxosView, column: number) =>
  ballots.find(({ cells }) => cells[column]?.kind === 'voted')

export function speechOf(
  view: PaxosView,
  server: ServerView,
  column: number,
  picked: BallotView | undefined,
  hidesVotes: boolean,
): Speech | null {
  if (server.status === 'down') return null
  const row = ballotOf(view, server, picked)
  const { learned } = server
  const isRunning = row !== undefined && (row.isOpen || row === picked)
  const rank = row?.owner !== server.id ? 0 : row === (picked ?? view.ballots[0]) ? 3 : 2
  if (row?.owner === server.id && row.wanted !== null && (isRunning || learned === null))
    return { ...proposerSpeech(row, row.wanted.text), rank }
  if (learned !== null && !isRunning) {
    const { fate, value, wanted } = row?.owner === server.id ? row : {}
    if (fate === 'chosen' && value && value.text !== learned.text)
      return { title: `${capitalize(value.text)} won too!`, text: `So did ${learned.text}.`, hue: value.hue, rank }
    const text = wanted && wanted.text !== learned.text ? `I had to drop ${wanted.text}.` : undefined
    return { title: `${capitalize(learned.text)} is chosen.`, text, hue: learned.hue, rank }
  }
  return row === undefined ? null : acceptorSpeech(row, lastVote(view, column), hidesVotes)
}

function proposerSpeech(row: BallotView, wish: string): Speech {
  const { ballot, value, wanted, isOpen, boundBy, reports, owner } = row
  if (value === null && !isOpen) return { title: 'I was overtaken.', text: `I gave up ballot ${roundIn(ballot)}.` }
  const doubt = reports.length > 0 ? 'How have you voted?' : 'I know of no winner.'
  if (value === null) return { title: `I want ${wish}.`, text: doubt, hue: wanted?.hue }
  const { hue, text } = value
  if (boundBy === null) return { title: `Vote for ${text}!`, hue }
  const witness = reports.find(({ vote }) => vote?.ballot === boundBy)?.from
  const reason = `${witness === owner ? 'My' : `${witness}’s`} vote may have won.`
  return { title: text === wish ? `Vote for ${text}!` : `I switch to ${text}!`, text: reason, hue }
}

function acceptorSpeech(row: BallotView, last: BallotView | undefined, hidesVotes: boolean): Speech | null {
  const { text = '', hue = null } = last?.value ?? {}
  if (last === row)
    return { title: `I voted ${text}.`, text: row.isOpen ? undefined : 'Did it win? I can’t tell.', hue, rank: 1 }
  if (row.value !== null) return null
  const round = roundIn(row.ballot)
  const promise = round > 1 ? `I promise: ballot ${round - 1} is over.` : 'And I give my promise.'
  return last === undefined
    ? { title: 'I have not voted.', text: promise }
    : { title: hidesVotes ? 'I hide my vote.' : `I voted ${text}.`, text: promise, hue, rank: 1 }
}
