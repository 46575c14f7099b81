import { type Micros, MS, who } from '../../../../kit/index.ts'
import { Label, Tag, useShows } from '../../../../ui/index.ts'
import { Strip } from './Strip.tsx'
import type { BridgeProps } from '../part-props.ts'

const ms = (time: Micros): string => `${Math.round(time / MS)} ms`

/** The requests of two candidates that are in flight: when each left, and how long it takes to each voter. */
export function Race({ view: { servers }, world, sizes }: BridgeProps) {
  const showsArrivals = useShows('arrivals', false)
  const requests = world.flights.filter(({ type }) => type === 'RequestVote')
  const candidates = [...new Map(requests.map(({ from, sentAt }) => [from, sentAt]))].slice(0, 2)
  const fit = { size: sizes.font + 2, width: sizes.step - 12 }
  return candidates.map(([candidate, sentAt], row) => (
    <Strip key={candidate} title={`${who(candidate)}’s request`} {...{ row, servers, sizes }}>
      {({ id, role }, height) => {
        const size = Math.min(22, height * 0.28)
        const cell = (words: string[], time: Micros, color: string, isFirst = false) => (
          <>
            <Label {...fit} text={words} y={-height * 0.26} color="var(--dim)" />
            <Tag {...fit} text={ms(time)} y={height * 0.19} {...{ size, color }} hollow={!isFirst} />
          </>
        )
        if (id === candidate) return cell(['leaves at'], sentAt, 'var(--accent)')
        const arrival = requests.find(({ from, to }) => from === candidate && to === id)?.arrivesAt
        if (arrival === undefined || role !== 'follower') return null
        const delay = ms(arrival - sentAt)
        if (!showsArrivals) return cell([`delay to ${who(id)}`, 'delay'], arrival - sentAt, 'var(--ink)')
        const isFirst = requests.every(({ to, arrivesAt }) => to !== id || arrivesAt >= arrival)
        const words = [`+ ${delay}: ${isFirst ? 'first' : 'second'}`, `+ ${delay}`]
        return cell(words, arrival, isFirst ? 'var(--ok)' : 'var(--dim)', isFirst)
      }}
    </Strip>
  ))
}
