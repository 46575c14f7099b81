import { plural, type ProcessId, who } from '../../../../kit/index.ts'
import {
  type Box,
  clamp,
  fitText,
  Label,
  middleOf,
  pathThrough,
  SideSign,
  sideSign,
  StagePart,
  Tag,
  textWidth,
  useShows,
} from '../../../../ui/index.ts'
import { memo } from 'react'
import { type Cell, type CellKind, cellOf } from '../../view-model/table/cells.ts'
import { storingServers } from '../../view-model/table/excerpt.ts'
import { arrivedOf } from '../../view-model/table/transfers.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { conditionOf, hintCount } from '../describe.ts'
import { NAMED, Robot } from '../stage/Robot.tsx'
import { cellWordings, describeCell, valueText } from '../table/cell-words.ts'
import { columnsOf } from '../table/grid.ts'
import { cellText } from '../table/Rows.tsx'
import { isWalkInside } from './Keys.tsx'
import type { RingLayout } from './layout.ts'
import { numbersOf } from './numbers.ts'
import { mergeBoxes } from './People.tsx'
import { Placer } from './placer.ts'
import { type Drawn, positionIn, type Subject } from './subject.ts'

/** A few words beside a server, in the style of a cell. */
interface Card {
  kind: CellKind
  /** From long to short. */
  text: readonly string[]
}

const HEIGHT = 23
const WIDTHS = { roomy: 140, tight: 90, narrow: 72 }
const ORDINALS = ['1st', '2nd', '3rd']

/** The servers with their cards, and the numbers on the band between them. */
export function Replicas(drawn: Drawn) {
  const { layout, subject } = drawn
  const { robot, sectors } = layout
  const { view, chosen, tokens, sides, flights } = subject
  const hasNumbers = useShows('numbers')
  const numbers = hasNumbers ? numbersOf(drawn) : []
  const cards = view.servers.map((server) => ({ id: server.id, cards: cardsOf(drawn, server, hasNumbers) }))
  const content = JSON.stringify([cards, [...numbers.map(({ box }) => box), ...mergeBoxes(layout, view, chosen)]])

  return (
    <>
      <g aria-hidden="true">
        <StagePart name="numbers">
          {numbers.map(
            ({ place, box, tag, foot }) =>
              foot && (
                <path
                  key={place}
                  d={pathThrough([foot, middleOf(box)])}
                  strokeWidth={2}
                  style={{ stroke: tag.color }}
                />
              ),
          )}
          {numbers.map(({ place, box, tag }) => (
            <Tag key={place} {...middleOf(box)} {...tag} />
          ))}
        </StagePart>
        <Stacks {...{ layout, content }} />
      </g>
      {view.servers.map((server, i) => {
        const cell = chosen && cellOf(chosen, server.id, view, flights)
        const holds = [
          ...(sides.length > 1 ? [`on side ${sideSign(sides.findIndex((side) => side.includes(server.id)))}`] : []),
          ...(cell && cell.kind !== 'empty' ? [`${chosen.key}: ${describeCell(cell)}`] : []),
        ]
        return (
          <Robot
            key={server.id}
            {...{ view, server, holds }}
            size={robot}
            color={ownerColor(i)}
            face={cell?.kind === 'old' && view.requests.length === 0 ? 'worried' : 'calm'}
            token={tokens.get(server.id)}
          />
        )
      })}
      <g aria-hidden="true">
        {sides.length > 1 &&
          robot >= NAMED &&
          sectors.map(({ id, side, sign }) => <SideSign key={id} side={side} {...sign} />)}
      </g>
    </>
  )
}

/** Its place, what the latest change gave or took, its hints, and the chosen key's value if the table has no room or the copies differ. */
function cardsOf({ layout, subject }: Drawn, server: ServerView, hasNumbers: boolean): Card[] {
  const { view, chosen, tokens, flights } = subject
  const { id, member, moving, rack } = server
  const cell = chosen && cellOf(chosen, id, view, flights)
  const isUnread =
    cell !== null &&
    cell.values.length > 0 &&
    !cellText(cell, columnsOf(layout.table, storingServers(view).length)).includes(valueText(cell).slice(0, 8))
  const rival = cell ? rivalCard(cell, subject) : []
  const data = [
    ...(cell && isUnread && cell.kind !== 'leftover' ? [{ kind: cell.kind, text: cellWordings(cell) }] : rival),
    ...(subject.route !== null && chosen?.owners.includes(id) ? [] : hintCard(server, subject)),
    ...changeCard(id, subject),
  ]
  if (layout.robot < NAMED)
    return data.length > 0 || view.servers.length <= 16 ? [{ kind: 'empty', text: [id] }, ...data] : []
  const read = subject.quorums.find(({ type, servers }) => type === 'read' && servers.includes(id))
  if (rival.length > 0 && read && read.values?.join() === cell?.values.join())
    return [{ kind: 'empty', text: [`${who(read.client)} read this`, 'read'] }, ...data]
  if (rival.length > 0 && member === 'normal' && moving === null) return data
  const [token, rank] = [tokens.get(id), isWalkInside({ layout, subject }) ? -1 : (chosen?.owners.indexOf(id) ?? -1)]
  const isMember = member === 'normal' || (member === 'joining' && moving === null && server.status === 'up')
  const state = moving?.type === 'move' ? 'moving' : isMember ? rack : conditionOf(view, { ...server, status: 'up' })
  const words = [
    rank >= 0 && (view.n > 1 ? (ORDINALS[rank] ?? `${rank + 1}th`) : token === undefined && 'owner'),
    hasNumbers && token !== undefined && `at ${positionIn(subject, token)}`,
    state,
  ].filter((word) => typeof word === 'string')
  return words.length === 0 ? data : [{ kind: 'empty', text: [words.join(', '), words[0] ?? ''] }, ...data]
}

/** An owner's value, while some copy of the chosen key is old or in conflict. */
function rivalCard(cell: Cell, { chosen, view, flights, isBusy }: Subject): Card[] {
  const differs = ({ kind, stamp }: Cell) => kind === 'old' || kind === 'conflict' || stamp !== undefined
  if (isBusy || !chosen?.owners.some((id) => differs(cellOf(chosen, id, view, flights)))) return []
  const { kind, stamp } = cell
  if (stamp)
    return [{ kind, text: [`${kind === 'unconfirmed' ? '? ' : ''}${valueText(cell)} ${stamp}`, stamp, 'differs'] }]
  if (kind === 'fresh') return [{ kind, text: [valueText(cell), 'new'] }]
  return differs(cell) ? [{ kind, text: [...cellWordings(cell), 'differs'] }] : []
}

function hintCard(server: ServerView, { chosen, view, flights }: Subject): Card[] {
  const count = hintCount(server)
  const [noun, owners] = [count > 1 ? `${count} hints` : 'hint', server.hints.map((hint) => hint.for).join(', ')]
  const value = count === 1 && chosen && cellOf(chosen, server.id, view, flights).hints[0]?.value
  return count === 0
    ? []
    : [
        {
          kind: 'hint',
          text: [
            ...(value ? [`hint for ${owners}: ${value}`] : []),
            `${noun} for ${owners}`,
            `${noun}: ${owners}`,
            noun,
          ],
        },
      ]
}

function changeCard(id: ProcessId, { view }: Subject): Card[] {
  const arrived = arrivedOf(view)
  const card = (kind: CellKind, verb: string, { length }: typeof arrived): Card[] =>
    length === 0
      ? []
      : [
          {
            kind,
            text: [
              `${verb} ${view.n > 1 ? plural(length, 'copy', 'copies') : plural(length, 'key')}`,
              `${verb} ${length}`,
            ],
          },
        ]
  return [
    ...card(
      'fresh',
      'got',
      arrived.filter(({ to }) => to === id),
    ),
    ...card(
      'moved',
      'gave',
      arrived.filter(({ from }) => from === id),
    ),
  ]
}

/** Each server's cards, unless they would cover something. Placing is slow, so the content is JSON. */
const Stacks = memo(function Stacks({ layout, content }: { layout: RingLayout; content: string }) {
  const [servers, taken]: [{ id: ProcessId; cards: Card[] }[], Box[]] = JSON.parse(content)
  const placer = new Placer(layout, taken)
  const size = layout.kind === 'narrow' ? 13 : 14
  return servers
    .toSorted((a, b) => b.cards.length - a.cards.length)
    .map(({ id, cards }) => {
      const spot = layout.spots.get(id)
      if (spot === undefined || cards.length === 0) return null
      const place = (most: number, some = cards) => {
        const lines = some.map(({ kind, text: wordings }) => {
          const text = fitText(wordings, { width: most - 10, size, least: size, font: 640 }).lines.join(' ')
          return { kind, text, width: textWidth(text, size, 640) + 12 }
        })
        const box = placer.beside(
          spot,
          layout.robot / 2 + 5,
          Math.max(...lines.map(({ width }) => width)),
          lines.length * HEIGHT,
        )
        return box && { lines, box }
      }
      const placed =
        place(WIDTHS[layout.kind]) ?? place(62) ?? (layout.robot >= NAMED ? place(62, cards.slice(-1)) : null)
      if (placed === null) return null
      const { lines, box } = placed
      return (
        <g key={id} className="ring-cards" data-cards={id}>
          <path
            d={`M${spot.x} ${spot.y}L${clamp(spot.x, box.x, box.x + box.width)} ${clamp(spot.y, box.y + 4, box.y + box.height - 4)}`}
          />
          {lines.map(({ kind, text, width }, i) => (
            <g
              key={`${kind} ${text}`}
              className="ring-cell"
              data-kind={kind}
              data-lit
              transform={`translate(${clamp(spot.x, box.x + width / 2, box.x + box.width - width / 2)} ${box.y + HEIGHT * (i + 0.5)})`}
            >
              <rect x={-width / 2} y={-10.5} width={width} height={21} rx={8} />
              <Label {...{ text, size }} weight={640} />
            </g>
          ))}
        </g>
      )
    })
})
