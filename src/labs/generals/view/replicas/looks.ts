import type { Flying, ProcessId } from '../../../../kit/index.ts'
import { arcOver, hueInk, type Look, type Route, straight } from '../../../../ui/index.ts'
import { figureX, headRoute, type Office, type ReplicasLayout, valueOf } from './layout.ts'

/** The phase to which a message belongs. */
export const PHASE_OF: Readonly<Record<string, number>> = { PrePrepare: 0, Prepare: 1, Commit: 2 }

const WORDS: Readonly<Record<string, string>> = { Fetch: 'result?', CatchUp: 'result' }

export const numberOf = ({ label }: Flying): number => Number(/\d+/.exec(label)?.[0])

/** Votes about another number than `line` are dots, and so are those of many replicas. */
export function lookOf(flight: Flying, layout: ReplicasLayout, line: number): Look {
  const { type, from, to, payload, hue } = flight
  const { ids, narrow } = layout.office
  const ink = hueInk(hue)
  const text = payload ?? undefined
  if (!ids.includes(from) || !ids.includes(to)) {
    const route = clientRoute(layout, from, to)
    return type === 'Request' && !narrow ? { text, ink, route } : { hollow: type !== 'Request', route }
  }
  const route = headRoute(layout.office, from, to, type === 'PrePrepare' ? undefined : 64)
  if (PHASE_OF[type] === undefined) return { text: WORDS[type] ?? text, hollow: true, color: 'var(--dim)', route }
  if (numberOf(flight) !== line || ids.length > 5) return { route }
  return { text: type === 'Commit' ? 'confirm' : text, ink, route }
}

/** The story shows the messages about number 1. Of the votes, it shows those between loyal replicas. */
export function storyLookOf(flight: Flying, layout: ReplicasLayout, liars: readonly ProcessId[]): Look | null {
  const { type, from, to, payload, hue } = flight
  const { office } = layout
  const { ids } = office
  const ink = hueInk(hue)
  const text = valueOf(payload ?? '')
  if (type === 'Request' && !ids.includes(from) && !office.narrow)
    return { text: `For ${text}, please!`, ink, route: clientRoute(layout, from, to) }
  if (PHASE_OF[type] === undefined || numberOf(flight) !== 1) return null
  if (type === 'PrePrepare') return { text, ink, route: headRoute(office, from, to, from === ids[0] ? undefined : 52) }
  if (liars.includes(to) || liars.includes(from)) return null
  return { text: type === 'Prepare' ? text : 'confirm', ink, route: voteRoute(office, from, to) }
}

/** Neighbours pass a vote straight across, each direction at its own height. Other votes fly over the heads. */
function voteRoute(office: Office, from: ProcessId, to: ProcessId): Route {
  const { ids, counterY, size, narrow } = office
  const away = ids.indexOf(to) - ids.indexOf(from)
  if (Math.abs(away) > 1 || narrow) return headRoute(office, from, to, away > 0 ? 96 : 36)
  const y = counterY - size * (0.52 + 0.2 * away)
  const gap = away * size * 0.56
  return straight({ x: figureX(office, from) + gap, y }, { x: figureX(office, to) - gap, y })
}

function clientRoute({ office, spots }: ReplicasLayout, from: ProcessId, to: ProcessId): Route {
  const { ids, headY, size, scale, narrow, width } = office
  const client = spots.get(ids.includes(from) ? to : from)
  const side = Math.sign((client?.x ?? 0) - width / 2)
  const end = (id: ProcessId) => {
    const { x = 0, y = 0 } = spots.get(id) ?? {}
    if (!ids.includes(id)) return { x, y: y - office.clientSize / 2 - 10 * scale }
    return { x: x + side * size * 0.3, y: narrow ? office.floor + 6 : headY }
  }
  const a = end(from)
  const b = end(to)
  return arcOver(a, b, narrow ? 0 : scale * 56 + Math.abs(a.x - b.x) * 0.04)
}
