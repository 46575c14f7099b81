import type { Flying, ProcessId } from '../../../../kit/index.ts'
import { clamp, fitLine, hueColor, hueInk, type Look, type Point, type Route } from '../../../../ui/index.ts'
import type { Mode } from '../../protocol/config.ts'
import { roundIn } from '../../view-model/ballots.ts'
import { clientXOf, columnX, type Frame } from './frame.ts'
import { ownerOf } from '../../view-model/claims.ts'

/** An arc that swings down by `depth`, or up if that is negative. */
export const swing =
  (a: Point, b: Point, depth: number): Route =>
  (share) => {
    const sine = Math.sin(Math.PI * share)
    return {
      x: a.x + (b.x - a.x) * ((1 - Math.cos(Math.PI * share)) * 0.35 + share * 0.3),
      y: a.y + (b.y - a.y) * share + depth * sine * (1.3 - 0.3 * sine),
    }
  }

/**
 * Across the floor, or with keys over the servers' heads. Longer arcs swing wider and end further out, so they nest.
 * Two servers have a lane for the exchanges that each of them begins.
 */
export function routeOf(frame: Frame, mode: Mode, ids: readonly ProcessId[], ends: Ends): Route {
  const { step, columns, size, width, speechY, headY, footY, groundY } = frame
  const xOf = (id: ProcessId) => (ids.includes(id) ? columnX(frame, ids.indexOf(id)) : clientXOf(frame, id))
  const a = xOf(ends.from)
  const b = xOf(ends.to)
  const far = clamp((Math.abs(a - b) / step - 1) / Math.max(1, columns - 2), 0, 1)
  const [asker, other] = askerOf(ends) === ends.from ? [a, b] : [b, a]
  const lane = Math.abs(asker - width / 2 - 1) < Math.abs(other - width / 2 - 1) ? 1 : 0
  const arc = (inward: number, y: number, peak: number) => {
    const shift = Math.sign(b - a) * size * inward
    return swing({ x: a + shift, y }, { x: b - shift, y }, peak - y)
  }
  const depth = (groundY - footY - 45) * Math.max(far, lane / 3)
  if (mode !== 'keys') return arc(0.3 - 0.36 * far - 0.12 * lane, footY + 11, footY + 23 + depth)
  const rise = (headY - speechY) * (0.21 + 0.3 * far + (0.14 + 0.16 * far) * lane)
  const route = arc(0.5 - 0.2 * far - 0.17 * lane, headY + size * (0.05 - 0.15 * far - 0.15 * lane), headY - rise)
  // The stage finds a cut by its share of the width, so a message must cross at an even pace to end there.
  const start = route(0).x
  const end = route(1).x
  return (share) => ({ x: start + (end - start) * share, y: route(share).y })
}

type Ends = Pick<Flying, 'type' | 'from' | 'to'>

/** Each message in plain words. One about a key has no hue if it has no value. Its menu and the timeline have its textbook name. */
export function wordsOf({ type, hue, payload = null }: Flying): string {
  switch (type) {
    case 'Prepare':
    case 'KeyPrepare':
      return `Promise ballot ${roundIn(payload ?? '')}?`
    case 'Promise':
    case 'KeyPromise':
      return payload === null ? 'I promise' : `I voted ${payload}`
    case 'Accept':
      return `Vote ${payload}?`
    case 'KeyPropose':
      return hue === null ? 'No change?' : `Vote ${ownerOf(payload ?? '').text}?`
    case 'Accepted':
    case 'KeyAccepted':
      return 'Voted'
    case 'Reject':
    case 'KeyReject':
      return 'Refused: too old'
    case 'Chosen':
      return `Chosen: ${payload}`
    case 'KeyRow':
      return hue === null ? 'It’s free' : 'Taken'
    case 'KeyCommit':
      return `Save ${ownerOf(payload ?? '').text}`
    default:
      return WORDS[type] ?? payload ?? type
  }
}

const WORDS: Readonly<Record<string, string>> = {
  NotLeader: 'Not the leader',
  Look: 'Your vote?',
  Learn: 'What did I miss?',
  KeyRead: 'Is it free?',
  KeyCommitted: 'Saved',
}

const REPLIES = new Set(
  'Promise Accepted Reject LastVote KeyPromise KeyRow KeyAccepted KeyCommitted KeyReject Answer NotLeader'.split(' '),
)

/** The server that asks in this exchange. */
export const askerOf = ({ type, from, to }: Ends): ProcessId => (REPLIES.has(type) ? to : from)

/** Stands in for a pill that has no room. */
const ENVELOPE = 'M-10 -7h20L0 1zM-10 -4L0 4L10 -4V7h-20z'

/** Requests are filled and replies are outlined. */
export function lookOf(flight: Flying, frame: Frame, hue: number | null): Look {
  const hollow = REPLIES.has(flight.type)
  const text = fitLine(wordsOf(flight), frame.style.pillWidth, 15)
  if (flight.type.endsWith('Reject')) return { text, icon: ENVELOPE, color: 'var(--bad)' }
  const color = hueColor(hue)
  const ink = hollow ? `color-mix(in srgb, ${color} 55%, var(--ink))` : hueInk(hue)
  return { text, hollow, icon: ENVELOPE, color, ink }
}
