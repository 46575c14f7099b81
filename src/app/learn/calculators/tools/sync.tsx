import { scaleLinear } from 'd3'
import { SECOND } from '../../../../base/units.ts'
import { meanOf } from '../../../../calculators/facts.ts'
import { calculators } from '../../../../calculators/formulas.ts'
import { syncTrial } from '../../../../calculators/trials.ts'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { COUNT, type PictureProps, roundStops, TIME, tool } from '../tool.ts'
import { amount, duration } from '../words.ts'
import { QUESTIONS } from '../questions.ts'
import { Robot, Text } from './parts.tsx'

type V = { latency: number; sync: number; batch: number }

const { writeLatency, writesPerSecond } = calculators

export const sync = tool<V>({
  id: 'sync',
  ...QUESTIONS.sync,
  main: 'sync',
  fields: {
    latency: { ...TIME, label: 'Network, one way', initial: '1 ms', min: 1e-6, stops: roundStops(0.0001, 0.1) },
    sync: { ...TIME, label: 'One sync to disk', initial: '10 ms', stops: [0, ...roundStops(0.00005, 0.1)] },
    batch: { ...COUNT, label: 'Writes in one sync', initial: '1', max: 1e6, stops: [1, 2, 5, 10, 20, 50, 100, 1000] },
  },
  Picture,
  sentence: (v) =>
    `A write takes ${duration(writeLatency(v.latency, v.sync))}, and the disk ${v.sync === 0 ? 'sets no limit' : `allows ${amount(writesPerSecond(v.sync, v.batch))} writes a second`}.`,
  note: (v) =>
    `Four trips and one sync. A leader that syncs before it sends needs ${duration(writeLatency(v.latency, v.sync, true))}. etcd asks for 99 % of syncs under 10 ms.`,
  take: (facts) => ({ latency: meanOf(facts.latency), sync: meanOf(facts.sync) }),
  needs: 'Every field has been edited.',
  trial: {
    scenario: (v) =>
      writeLatency(v.latency, v.sync) > 5 ? 'A run needs a write of at most 5 s.' : syncTrial(v.latency, v.sync),
    compare(v, { metrics: { latency } }) {
      const measured = latency.all && duration(latency.all.p50 / SECOND)
      return [{ what: 'Time of a write, median', formula: duration(writeLatency(v.latency, v.sync)), measured }]
    },
  },
})

function Actor({ lane, size }: { lane: number; size: number }) {
  if (lane === 0) return <Person who="Ada" x={116} y={size * 0.6} size={size * 1.2} facing="right" />
  return <Robot x={116} size={size} text={`n${lane}`} crowned={lane === 1} />
}

/** The path of one write through client, leader and follower, to scale. */
function Picture({ values: { latency: l, sync: d }, width, height }: PictureProps<V>) {
  const total = writeLatency(l, d)
  const x = scaleLinear([0, total], [isNarrow(width) ? 70 : 170, width - 10])
  const lane = (i: number) => 66 + (i * (height - 136)) / 2
  const trips = [
    [0, 0, 1],
    [l, 1, 2],
    [2 * l + d, 2, 1],
    [3 * l + d, 1, 0],
  ] as const
  const disk = x(d) - x(0)
  return (
    <>
      <path d={`M${x(0)},48v-10H${x(total)}v10`} fill="none" stroke="var(--ink)" strokeWidth={1.5} />
      <text className="big mid" x={x(total / 2)} y={28}>
        {duration(total)}
      </text>
      {['Client', 'Leader', 'Follower'].map((name, i) => (
        <g key={name} transform={`translate(0,${lane(i)})`}>
          <text y={5}>{name}</text>
          {!isNarrow(width) && <Actor lane={i} size={Math.min(64, (lane(1) - lane(0)) * 0.75)} />}
          <path d={`M${x(0)},0H${x(total)}`} stroke="var(--line-strong)" strokeWidth={1.5} />
        </g>
      ))}
      {[1, 2].map((i) => (
        <g key={i} transform={`translate(${x(i * l)},${lane(i)})`}>
          <rect
            y={-15}
            width={disk}
            height={30}
            rx={Math.min(8, disk / 2)}
            fill={`var(--orange${i === 1 ? '-soft' : ''})`}
          />
          {disk > 130 && (
            <text className={i === 1 ? 'mid' : 'mid on'} x={disk / 2} y={5}>
              {i === 1 ? 'syncs meanwhile' : 'syncs to disk'}
            </text>
          )}
        </g>
      ))}
      {trips.map(([at, from, to]) => (
        <g key={`${from}${to}`}>
          <path d={`M${x(at)},${lane(from)}L${x(at + l)},${lane(to)}`} stroke="var(--blue)" strokeWidth={3.5} />
          <circle cx={x(at + l)} cy={lane(to)} r={6} fill="var(--blue)" />
        </g>
      ))}
      <g transform={`translate(0,${height - 38})`}>
        <rect x={x(0)} width={x(total) - x(0)} height={10} rx={5} fill="var(--blue)" />
        <rect x={x(2 * l)} width={disk} height={10} fill="var(--orange)" />
        <Text text={`network 4 × ${duration(l)}`} x={x(0)} y={25} color="var(--blue)" weight={620} />
        <Label text={`disk ${duration(d)}`} x={x(total)} y={25} anchor="end" color="var(--orange)" weight={620} />
      </g>
    </>
  )
}
