import { capitalize, commonName, type Cycle, type Edge, who } from '../../../../kit/index.ts'
import { rowText } from './words.ts'

/** `Write skew (G2-item): T1 read x before T2 wrote it; T2 read y before T1 wrote it`. */
export const cycleText = (cycle: Cycle): string =>
  `${capitalize(commonName(cycle))} (${cycle.name}): ${cycle.edges.map(edgeText).join('; ')}`

/** Why one transaction comes before another. */
export function edgeText(edge: Edge): string {
  const { kind, key: id = '', condition } = edge
  const from = who(String(edge.from))
  const to = who(String(edge.to))
  const key = rowText(id)
  switch (kind) {
    case 'ww':
      return `${from} wrote ${key} before ${to}`
    case 'wr':
      return `${to} read what ${from} wrote to ${key}`
    case 'rw':
      return condition === true
        ? `${from} searched before ${to} made ${key} match`
        : `${from} read ${key} before ${to} wrote it`
    case 'rt':
      return `${from} had ended before ${to} began`
  }
}
