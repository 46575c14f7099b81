import type { Box } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { bent, edgeOf, type Plan, type Room, type Spot } from '../../../../ui/stage/scene/plan.ts'

export interface ZnodesPlan extends Plan {
  /** One card for each server. Without room for that, one card has a column of values for each server. */
  cards: readonly Box[]
  isShared: boolean
  /** The width of a server's card or column. */
  step: number
  serverRadius: number
  clientStep: number
  clientSize: number
}

const MIN_CARD = 250

export function planZnodes({ width, height, narrow }: Room, processes: readonly Standing[]): ZnodesPlan {
  const servers = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const margin = narrow ? 8 : Math.max(16, (width - 1360) / 2)
  const inner = width - 2 * margin
  const isShared = inner / servers.length < MIN_CARD
  const names = isShared ? Math.min(240, inner * (servers.length > 5 ? 0.26 : servers.length > 3 ? 0.36 : 0.42)) : 0
  const step = Math.min(460, (inner - names) / servers.length)
  const left = isShared ? margin + names : (width - step * servers.length) / 2
  const serverRadius = Math.min(38, step * 0.36, height * 0.06)
  const clientSize = Math.min(narrow ? 1.05 : 1.4, height / 440)
  const clientY = height - 50 - 18 * clientSize
  const serverY = clientY - Math.max(84, height * 0.22)
  const card = { y: 6, height: serverY - serverRadius - 36 }
  const cards = isShared
    ? [{ ...card, x: margin, width: inner }]
    : servers.map((_, i) => ({ ...card, x: left + step * i + 10, width: step - 20 }))
  const spots = new Map<string, Spot>(
    servers.map((id, i) => [id, { x: left + step * (i + 0.5), y: serverY, r: serverRadius }]),
  )
  const clients = processes.filter(({ beside }) => beside !== null).slice(0, Math.floor(inner / 70))
  const isAligned = !isShared && clients.length <= servers.length
  const clientStep = isAligned ? step : inner / clients.length
  for (const [i, { id }] of clients.entries())
    spots.set(id, { x: (isAligned ? left : margin) + clientStep * (i + 0.5), y: clientY, r: 20 * clientSize })
  const route = (from: string, to: string) => {
    const [a, b] = [spots.get(from), spots.get(to)]
    if (a === undefined || b === undefined || a.y !== serverY || b.y !== serverY) return undefined
    // Messages between servers swing below those in between.
    const dip = Math.abs(b.x - a.x) > step * 1.5 ? serverRadius + 22 : 10
    return bent(edgeOf(a, b), edgeOf(b, a), -dip / (b.x - a.x))
  }
  return { spots, route, cards, isShared, step, serverRadius, clientStep, clientSize }
}
