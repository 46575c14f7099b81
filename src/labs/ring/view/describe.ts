import { plural, type ProcessId, who } from '../../../kit/index.ts'
import type { RingLabView, ServerView } from '../view-model/view-types.ts'

export const serverOf = (view: RingLabView, id: ProcessId | null): ServerView | undefined =>
  view.servers.find((server) => server.id === id)

/** A server's actual state, in a word or two. */
export function conditionOf(view: RingLabView, { id, status, member }: ServerView): string {
  if (status !== 'up') return status
  const place = view.servers.findIndex((server) => server.id === id)
  switch (view.layout) {
    case 'single':
      return place === 0 ? 'holds everything' : 'idle'
    case 'replicas':
      return place === 0 ? 'leader' : 'replica'
    case 'ranges':
      return 'holds a range'
    case 'ring':
      if (member === 'left' && view.removed.includes(id)) return 'removed'
      return member === null ? 'not in the ring' : member === 'normal' ? 'in the ring' : MEMBER[member]
  }
}

const MEMBER = { joining: 'joining', leaving: 'leaving', left: 'has left' } as const

export const hintCount = ({ hints }: ServerView): number => hints.reduce((sum, { keys }) => sum + keys.length, 0)

/** A server in words, for its accessible name. */
export function describeServer(view: RingLabView, id: ProcessId): string {
  const server = serverOf(view, id)
  if (server === undefined) return id
  const parts = [who(id), conditionOf(view, server), `stores ${plural(server.keys, 'key')}`]
  if (server.rack !== null) parts.push(server.rack)
  const hints = hintCount(server)
  if (hints > 0) parts.push(`keeps ${plural(hints, 'hint')}`)
  if (server.behind !== null && server.behind > 0) parts.push(`${plural(server.behind, 'key')} behind`)
  if (server.differs && server.status !== 'down') parts.push('believes in another ring')
  return parts.join(', ')
}

export const settingsText = ({ n, needs: { r, w }, sloppy }: RingLabView): string[] => [
  `N = ${n} · W = ${w} · R = ${r} · ${sloppy ? 'sloppy' : 'strict'}`,
  `N=${n} W=${w} R=${r}`,
]
