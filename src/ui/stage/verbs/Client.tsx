import { type ComponentProps, useState } from 'react'
import { pathThrough } from '../../../base/space-time/plane.ts'
import { Stroke } from '../figures/Stroke.tsx'
import { textWidth } from '../text/measure.ts'
import { fitName } from '../text/fit-name.ts'
import { ownName, who } from '../../../base/names.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { setInputs, useInputs } from '../../controls/row/inputs.ts'
import { Person } from '../figures/Person.tsx'
import { add, type Point } from '../geometry.ts'
import { Mark } from '../Mark.tsx'
import { boxOf, edgeOf, type Spot } from '../scene/layout.ts'
import { useScene } from '../scene/scene-context.ts'
import { useStage } from '../stage-context.ts'
import { Label } from '../text/Label.tsx'
import { MarkMenu } from './MarkMenu.tsx'
import { sideTint } from './Sides.tsx'

interface ClientProps extends Pick<ComponentProps<typeof Person>, 'mood' | 'facing'> {
  id: ProcessId
  name: string
  /** The person's box. The two lines below it need `CLIENT_WORDS` more. Defaults to the client's spot in the layout. */
  spot?: Spot
  /** The middle of the name's line, below the person's feet. */
  drop?: number
  /** The server to show. Defaults to the one that the client is beside. */
  asks?: ProcessId
  /** Another server, which its open request has gone on to. The label names it meanwhile. */
  tries?: ProcessId | undefined
  /** Replaces the `move` command, in a lab without client processes. */
  onAsk?(server: ProcessId): void
  /** The index of its server's side, if it stands on another one. A line then joins them. */
  side?: number | undefined
  /** Leaves out the line that chooses its server. */
  isFixed?: boolean
}

export const CLIENT_WORDS = 44

/** A person who makes requests. A click chooses them for the next one, and the line below changes whom they ask. */
export function Client(props: ClientProps) {
  const { id, name, spot: own, drop = 14, asks: shown, tries, onAsk, side, isFixed, ...look } = props
  const { layout, room, dispatch } = useScene()
  const { clients } = useStage().geometry
  const isChosen = useInputs(({ client }) => client === id)
  const spot = own ?? layout.spots.get(id)
  if (spot === undefined) return null
  const asks = shown ?? clients.find((one) => one.id === id)?.beside ?? undefined
  const { width, height } = boxOf(spot)
  const feet = { x: spot.x, y: spot.y + height / 2 }
  // Own names can be long. Below a person who is not at an edge, there may be a neighbour.
  const edge = 2 * Math.min(feet.x, room.width - feet.x) - 8
  const most = edge > 200 ? 104 : edge
  const label = `Write or read as ${name}`
  const hit = { width: Math.max(48, width), height: Math.max(48, height + drop) }
  return (
    <g data-client={id} data-asks={asks}>
      {side !== undefined && <Tether from={spot} to={layout.spots.get(asks ?? '')} side={side} />}
      <Mark {...{ id, label }} className="client-figure" at={feet} selected={isChosen} onPress={() => choose(id)}>
        <rect x={-hit.width / 2} y={drop - hit.height} {...hit} rx={14} />
        <ellipse rx={height * 0.27} ry={height * 0.055} />
        <Person who={name} size={height} {...look} />
        <Label text={name} width={ownName(id) ? most : undefined} y={drop} weight={700} />
      </Mark>
      {asks !== undefined && !isFixed && (
        <Asks
          {...{ name, asks, tries, most }}
          at={add(feet, { x: 0, y: drop + 18 })}
          onAsk={onAsk ?? ((beside) => dispatch({ type: 'move', process: id, beside }))}
        />
      )}
    </g>
  )
}

function choose(client: ProcessId): void {
  setInputs({ client })
  // A clicker sends letters too, which must not end up in the field.
  if (document.querySelector('[data-presenting], [data-slide]') !== null) return
  const field = [...document.querySelectorAll<HTMLInputElement>('.dock-bar input[class="input"]')].at(-1)
  field?.focus()
  field?.select()
}

function Tether({ from, to, side }: { from: Spot; to: Spot | undefined; side: number }) {
  if (to === undefined) return null
  const start = edgeOf(from, to, 12)
  const end = edgeOf(to, from, 12)
  return (
    <>
      <Stroke d={pathThrough([start, end])} dash="3 7" opacity={0.6} color={sideTint(side)} />
      <circle cx={end.x} cy={end.y} r={5} style={{ fill: sideTint(side) }} />
    </>
  )
}

interface AsksProps extends Required<Pick<ClientProps, 'name' | 'asks' | 'tries' | 'onAsk'>> {
  at: Point
  /** The width for a server's own name. */
  most: number
}

function Asks({ name, asks, tries, most, at, onAsk }: AsksProps) {
  const server = tries ?? asks
  const says = `${tries === undefined ? 'asks' : 'tries'} ${who(server)}`
  const isLong = ownName(server) !== undefined && textWidth(`${says} ▾`, 14) > most
  const shown = isLong ? fitName(server, most - 12, 14) : says
  const label = `${name} ${says}. Choose another server`
  const { servers } = useStage().geometry
  const [mark, setMark] = useState<SVGGElement | null>(null)
  return (
    <>
      <Mark id={`${name} asks`} {...{ label, at }} className="client-asks" onPress={setMark}>
        <rect x={-44} y={-11} width={88} height={24} rx={12} />
        <Label text={`${shown} ▾`} size={14} weight={600} color="var(--accent)" />
      </Mark>
      {mark && (
        <MarkMenu
          mark={mark}
          label={`The server that ${name} asks`}
          onClose={() => setMark(null)}
          items={servers.map((id) => ({ label: who(id), checked: id === asks, choose: () => onAsk(id) }))}
        />
      )}
    </>
  )
}
