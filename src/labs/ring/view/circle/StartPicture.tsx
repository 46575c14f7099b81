import { useRef } from 'react'
import { polar, slider, type StartPictureProps, Tag, useDrag } from '../../../../ui/index.ts'
import { placeOfPosition, type RingStart } from '../../protocol/store/positions.ts'
import { write } from '../../scripting/start/read.ts'
import { angleOf, bandPath, CIRCLE, positionAt } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { spread } from './layout.ts'

const RADIUS = 84

/** A server's position, or a key's name. */
type Subject = Record<string, string | undefined>

/** The given ring, with its servers outside and its keys inside. Dragging one rewrites its number. */
export function StartPicture({ state, onChange }: StartPictureProps<RingStart>) {
  const root = useRef<HTMLDivElement>(null)
  const { size } = state
  const move = (subject: Subject, to: number) => {
    const { servers, keys = '' } = write(moved(state, subject, to))
    onChange({ servers, keys })
  }
  const drag = useDrag(root, {
    pick,
    within: () => root.current?.querySelector('g'),
    onDrop: ({ subject, to }) => move(subject, positionAt(to, size)),
  })
  const { servers, keys } = drag === null ? state : moved(state, drag.subject, positionAt(drag.to, size))
  const tokens = servers.flatMap((own, i) =>
    own.map((at, k) => ({ id: `${i} ${k}`, at, owner: i + 1, color: ownerColor(i) })),
  )
  const around = tokens.toSorted((a, b) => a.at - b.at)
  const place = (at: number) => placeOfPosition(at, size)
  const positions = keys.map(([, at]) => at)
  const outside = apart(servers.flat(), size, RADIUS + 22)
  const inside = apart(positions, size, RADIUS - 22)
  const ownerOf = (at: number) => around.find((one) => one.at >= at) ?? around[0]
  const placeText = (at: number) => `${at}, owned by server ${ownerOf(at)?.owner}`
  const mark = (subject: Subject, value: number, label: string, text: string) => {
    const [places, out, taken] =
      subject['name'] === undefined ? [outside, 22, servers.flat()] : [inside, -22, positions]
    const { x, y } = polar({ x: 0, y: 0 }, angleOf(places.get(value) ?? 0), RADIUS + out)
    const onStep = (step: number) => move(subject, nextFree(value, step, size, taken))
    return { transform: `translate(${x} ${y})`, ...slider({ label, min: 0, max: size - 1, value, text, onStep }) }
  }
  return (
    <div ref={root} className="ring-start" hidden={tokens.length === 0}>
      <svg viewBox="-140 -125 280 250" width={280} role="group" aria-label="The ring that the fields describe">
        <g>
          {around.map(({ at, color }, i) => (
            <path
              key={at}
              d={bandPath({ from: place(around.at(i - 1)?.at ?? at), to: place(at) }, RADIUS - 6, RADIUS + 6)}
              style={{ fill: color }}
            />
          ))}
          {tokens.map(({ id, at, owner, color }) => (
            <g key={id} {...mark({ position: `${at}` }, at, `Server ${owner}`, `${at}`)} data-position={at}>
              <circle r={20} fill="transparent" />
              <Tag text={`${at}`} size={16} color={color} />
            </g>
          ))}
          {/* A key that is named by its position is renamed as it moves, so its index identifies it. */}
          {[...keys.entries()].map(([i, [key, at]]) => (
            <g key={i} {...mark({ name: key }, at, `Key ${key}`, placeText(at))} data-name={key}>
              <circle r={16} fill="transparent" />
              <Tag hollow text={`${at}`} ink="var(--ink)" color={ownerOf(at)?.color ?? ''} />
            </g>
          ))}
        </g>
      </svg>
      <p className="dim">Drag a number along the ring.</p>
    </div>
  )
}

function pick(target: Element) {
  const data = target.closest<SVGElement>('[data-drag]')?.dataset
  return data ? { position: data['position'], name: data['name'] } : null
}

/** The place of each position's number. Numbers that would cover each other step aside. */
function apart(positions: readonly number[], size: number, radius: number): Map<number, number> {
  const gap = Math.min((14 + 9 * `${size - 1}`.length) / (2 * Math.PI * radius), 1 / positions.length) * CIRCLE
  const marks = positions.map((at) => ({ at, place: placeOfPosition(at, size) }))
  return new Map(spread(marks, gap).map(({ at, place }) => [at, place]))
}

function nextFree(from: number, step: number, size: number, taken: readonly number[]): number {
  const to = (from + step + size) % size
  return taken.includes(to) && taken.length < size ? nextFree(to, step, size, taken) : to
}

/** A mark stays where it was if another of its kind has the new position. */
function moved(state: RingStart, { position, name }: Subject, to: number): RingStart {
  const { servers, keys } = state
  if (name === undefined)
    return servers.flat().includes(to)
      ? state
      : { ...state, servers: servers.map((own) => own.map((at) => (`${at}` === position ? to : at))) }
  if (keys.some(([, at]) => at === to)) return state
  return { ...state, keys: keys.map(([key, at]) => (key === name ? [key === `${at}` ? `${to}` : key, to] : [key, at])) }
}
