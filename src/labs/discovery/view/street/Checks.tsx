import { range } from 'd3'
import { memo } from 'react'
import type { Micros } from '../../../../kit/index.ts'
import {
  Cross,
  Label,
  Machine,
  memoByValue,
  Plate,
  type Point,
  Server,
  Stroke,
  TimerArc,
} from '../../../../ui/index.ts'
import type { AgentView } from '../../view-model/view-types.ts'
import type { House } from './places.ts'
import { HELPER } from './routes.ts'

type LampsProps = Point & { width: number; strikes: number; fall: number }

/** A load balancer's failed checks in a row. */
export const Lamps = memo(function Lamps({ x, y, width, strikes, fall }: LampsProps) {
  const step = Math.min(26, width / (fall + 0.3))
  const label = `${strikes} of ${fall} checks failed`
  const above = { y: -step / 2 - 13, width: width + 20 }
  return (
    <g transform={`translate(${x} ${y + 12 - step / 2})`} role="img" aria-label={label}>
      <Plate width={fall * step + 4} height={step + 2} rx={step / 2} fill="#1d2536" />
      {range(fall).map((i) => (
        <g key={i} transform={`translate(${(i - (fall - 1) / 2) * step} 0) scale(${step / 26})`}>
          <circle r={9.5} fill={i < strikes ? '#f0564a' : '#59657c'} />
          {i < strikes && <Cross x={0} y={0} r={4} color="#fff" width={2.5} />}
        </g>
      ))}
      {strikes > 0 && <Label text={[label, `${strikes} of ${fall}`]} {...above} {...BAD} />}
    </g>
  )
})

const BAD = { color: 'var(--fault)', weight: 680, size: 14 }

function verdictOf({ status, check, isNew, lostIn, timesOutIn }: AgentView): string[] {
  if (timesOutIn !== null) return [`no reply: ${timesOutIn} s`, `${timesOutIn} s`]
  if (lostIn !== null) return [`lost in ${lostIn} s`, `${lostIn} s`]
  if (status !== 'up') return status === 'down' ? ['silent'] : ['paused']
  if (check === null) return ['no check', '–']
  if (check === 'critical' && isNew) return ['check due', 'check…']
  return {
    passing: ['check passed'],
    warning: ['check warns', 'warning'],
    critical: ['check failed', 'check ✕'],
  }[check]
}

type AgentProps = { agent: AgentView; size: number; house: House; every: Micros }

/** It stands on the roof. Its small ring runs out at the next health check. */
export const Agent = memoByValue(function Agent({ agent, size, house, every }: AgentProps) {
  const { id, status, check, isNew } = agent
  const verdict = verdictOf(agent)
  const isBad = status !== 'up' || (check === 'critical' && !isNew)
  const isUnsure = agent.timesOutIn !== null
  const isRoutine = status === 'up' && check === 'passing' && !isUnsure && agent.lostIn === null
  const words = { x: size * 0.55 + 5, anchor: 'start', width: house.cell - size - 8 } as const
  const hasResult = status === 'up' && check !== null && !isNew && !isUnsure
  const look = isBad ? { ...BAD, size: 15 } : isUnsure && { color: 'var(--notice)', weight: 680 }
  return (
    <Server id={id} label={`${id}, agent: ${verdict[0]}`}>
      <Machine size={size} color={HELPER} face={isBad || isUnsure ? 'worried' : 'calm'} />
      {hasResult && isBad && <Cross x={0} y={size * 0.2} r={3} width={2.5} />}
      {hasResult && !isBad && <Stroke d={`M-4 ${size * 0.2}l3 3 5-6`} color="var(--ok)" width={2.5} />}
      {house.hasWords && words.width > 86 && !isUnsure && (
        <g className="sd-next-check" transform={`translate(${words.x + 78} -8)`}>
          <TimerArc process={id} timer="check" radius={5} full={every} color={HELPER} />
        </g>
      )}
      {house.hasWords && <Label text={[`agent ${id}`, id]} y={-9} weight={680} {...words} />}
      {house.hasWords && !isRoutine && <Label text={[...verdict, '']} y={8} size={14} {...look} {...words} />}
    </Server>
  )
})
