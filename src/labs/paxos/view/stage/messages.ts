import type { ProcessId } from '../../../../kernel/types.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { hueColor, hueInk } from '../../../../ui/hue.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import type { Route } from '../../../../ui/stage/scene/plan.ts'
import { columnX, fit, type Frame } from './frame.ts'
import { ownerOf } from './keys/race.ts'

/** Where a client stands, beside the servers. */
export const clientX = ({ side, step, size, isNarrow }: Frame): number =>
  isNarrow ? 4 : Math.max(side / 2, Math.min(side - 70, side + step / 2 - size * 1.25 - 36))

/** An arc across the floor. The further it goes, the deeper it swings, so that two arcs from one server stay apart. */
export function floorRoute(frame: Frame, ids: readonly ProcessId[], from: ProcessId, to: ProcessId): Route {
  const xOf = (id: ProcessId) => (ids.includes(id) ? columnX(frame, ids.indexOf(id)) : clientX(frame))
  const yOf = (id: ProcessId) => (ids.includes(id) ? frame.wireY : frame.footY + 4)
  const [a, b] = [xOf(from), xOf(to)]
  const reach = Math.min(1, Math.abs(a - b) / (frame.step * (frame.columns - 1)))
  const depth = (frame.groundY - frame.wireY - 22) * (0.1 + 0.9 * reach)
  return (share) => {
    const along = (1 - Math.cos(Math.PI * share)) / 4 + share / 2
    const y = yOf(from) + (yOf(to) - yOf(from)) * share
    return { x: a + (b - a) * along, y: y + depth * Math.sin(Math.PI * share) }
  }
}

/** Each message in plain words. Its menu and the timeline have its textbook name. */
function wordsOf({ type, payload = null }: Flying): string {
  switch (type) {
    case 'Prepare':
    case 'KeyPrepare':
      return 'Promise?'
    case 'Promise':
    case 'KeyPromise':
      return payload === null
        ? 'I promise'
        : /^\d+ votes$/.test(payload)
          ? `I promise; ${payload}`
          : `I voted ${payload}`
    case 'Accept':
      return `Vote ${payload}?`
    case 'KeyPropose':
      return payload === 'no change' ? 'No change?' : `Vote ${ownerOf(payload ?? '').text}?`
    case 'Accepted':
    case 'KeyAccepted':
      return 'Voted'
    case 'Reject':
    case 'KeyReject':
      return 'Refused'
    case 'Chosen':
      return `Chosen: ${payload}`
    case 'KeyRow':
      return payload === 'no value' ? 'Free' : 'Taken'
    default:
      return WORDS[type] ?? payload ?? type
  }
}

const WORDS: Readonly<Record<string, string>> = {
  NotLeader: 'Not the leader',
  Look: 'Your vote?',
  Learn: 'What did I miss?',
  KeyRead: 'Is it free?',
  KeyCommit: 'Save it',
  KeyCommitted: 'Saved',
}

const REPLIES = new Set(
  'Promise Accepted Reject LastVote KeyPromise KeyRow KeyAccepted KeyCommitted KeyReject Answer NotLeader'.split(' '),
)

/** The server that asks in this exchange. */
export const askerOf = ({ type, from, to }: Flying): ProcessId => (REPLIES.has(type) ? to : from)

/** Requests are filled and replies are outlined. */
export function lookOf(flight: Flying, frame: Frame, hue: number | null): Look {
  const hollow = REPLIES.has(flight.type)
  const text = fit(wordsOf(flight), frame.isNarrow ? 170 : 220, 15)
  return { text, hollow, color: hueColor(hue), ink: hollow ? 'var(--ink)' : hueInk(hue) }
}
