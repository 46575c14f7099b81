import { pairsAcross, type WorldView } from '../../../kit/index.ts'
import type { GeneralsView } from './view-types.ts'

/** The command that cuts every link between the two datacentres. */
export function cutCable({ wall, people }: GeneralsView) {
  const { monitors = [], machines = [] } = wall ?? {}
  const west = [...monitors.slice(0, 1), ...machines.filter(({ zone }) => zone === 'west').map(({ id }) => id)]
  const east = people.map(({ id }) => id).filter((id) => !west.includes(id))
  const links: WorldView['cuts'] = west.flatMap((a) => east.flatMap((b) => pairsAcross([[a], [b]])))
  return { type: 'cut', links } as const
}
