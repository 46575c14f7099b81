import { MS, who } from '../../../../kit/index.ts'
import {
  type Box,
  Card,
  hueColor,
  hueSoft,
  inset,
  Label,
  Plate,
  StagePart,
  Table,
  type TimeLane,
  TimeLanes,
} from '../../../../ui/index.ts'
import { plainText, resultText } from '../../narration/labels.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import type { BridgeProps } from '../part-props.ts'

/** Each server's value, over the order of the last two requests or a leader's check that it still leads. */
export function Reads(props: BridgeProps) {
  const { view, sizes } = props
  const { first, step, floor, shelf, below, font } = sizes
  const tall = Math.min(54, below * 0.26)
  const top = floor + shelf + 8
  const box = {
    x: first - step / 2 + 2,
    y: top + tall + 8,
    width: step * view.servers.length - 4,
    height: Math.min(font * 7, below - tall - 22),
  }
  const value = { size: Math.max(font, tall * 0.5), width: step * 0.8, weight: 700 }
  return (
    <>
      {view.servers.map(({ id, store, hue }, place) => (
        <g key={id} transform={`translate(${first + place * step} ${top + tall / 2})`}>
          <Plate width={step * 0.84} height={tall} rx={10} fill={hueSoft(hue)} stroke={hueColor(hue)} />
          <Label text={store.at(-1)?.join(' = ') ?? '–'} {...value} />
        </g>
      ))}
      {Object.entries({ order: Order, lease: Leases, check: Check }).map(([name, Part]) => (
        <StagePart key={name} name={name} usually={false}>
          <Part {...props} box={box} />
        </StagePart>
      ))}
    </>
  )
}

/** The last two requests that are over, on one time line. */
function Order({ view: { network, clients }, box }: BridgeProps & { box: Box }) {
  const waits = network.waits.filter(({ answered }) => answered).slice(-2)
  const lanes = waits.map(({ client, text, isRead, from, to }, i): TimeLane => {
    const last = clients.find(({ id }) => id === client)?.last
    const result = last && resultText(last.outcome.result)
    const name = `${i === 0 ? 'First' : 'Then'} ${who(client)} ${isRead ? `reads ${result}` : `saves ${plainText(text)}`}`
    const color = isRead ? 'var(--ink)' : 'var(--ok)'
    return { id: `${from}`, spans: [{ from, to: to ?? from, color, text: name, spills: true }] }
  })
  const domain = [waits[0]?.from ?? 0, Math.max(0, ...waits.map(({ to }) => to ?? 0))] as const
  return (
    <>
      <Card {...box} rx={12} />
      <TimeLanes box={inset(box, 14, 4)} ticks={[]} size={16} {...{ lanes, domain }} />
    </>
  )
}

/** The leader that was asked last: who has confirmed it, under each server. */
function Check({ view: { servers, clients }, sizes: { first, step, font }, box }: BridgeProps & { box: Box }) {
  const latest = clients.toSorted((a, b) => (b.ended?.at ?? 0) - (a.ended?.at ?? 0))[0]
  const outcome = latest?.ended?.answered ? latest.last?.outcome : undefined
  const answered = outcome?.served.mode === 'readIndex' ? outcome.from : null
  const leader: ServerView | undefined =
    servers.find(({ id }) => id === answered) ?? servers.find(({ confirmedBy }) => confirmedBy !== null)
  if (leader === undefined) return null
  const { id, confirmers } = leader
  const isEnough = 2 * confirmers.length > servers.length
  const verdict = `${confirmers.length} of ${servers.length}: ${isEnough ? 'it answers' : 'it stays silent'}`
  return (
    <>
      <Card {...box} rx={12} />
      {servers.map((server, place) => {
        const look = confirmers.includes(server.id)
          ? { text: '✓ yes', size: font + 5, weight: 700, color: 'var(--ok)' }
          : { text: ['no reply', '?'], size: font, weight: 450, color: 'var(--dim)' }
        return (
          <Label key={server.id} {...look} x={first + place * step} y={box.y + box.height * 0.28} width={step - 6} />
        )
      })}
      <Label
        text={[`${who(id)} asks “Do I still lead?” ${verdict}`, `Does ${who(id)} lead? ${verdict}`, verdict]}
        {...{ x: box.x + box.width / 2, y: box.y + box.height * 0.72, width: box.width - 12 }}
        size={font + 4}
        weight={700}
        color={isEnough ? 'var(--ok)' : 'var(--warn)'}
      />
    </>
  )
}

/** The time that each server has left by its own clock, as bars on one scale. */
function Leases({ view: { servers, settings }, box }: BridgeProps & { box: Box }) {
  const full = Math.max(settings.electionTimeoutMax / 2, ...servers.map(({ lease }) => lease))
  const rows = servers.map(({ id, role, lease, hue }) => {
    const [held, over] = role === 'leader' ? ['lease', 'no lease'] : ['no vote', 'free to vote']
    const text = lease > 0 ? `${held} for ${Math.ceil(lease / MS)} ms` : over
    return {
      cells: [id, { text, bar: { share: lease / full, color: role === 'leader' ? hueColor(hue) : 'var(--field)' } }],
    }
  })
  return <Table {...{ box, rows }} turns />
}
