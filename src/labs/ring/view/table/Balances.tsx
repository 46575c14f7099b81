import { extent, sum } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { type Box, Label, memoByValue, textWidth, fitName, roomForNames } from '../../../../ui/index.ts'
import { type Balance, type Load, takenBy } from '../../view-model/table/balance.ts'
import { ownerColor } from '../colours.ts'
import { balanceTitles, changeText, movesText } from './balance-words.ts'

/** The room for a group's title. */
const TITLE = 28
/** The room for the name and the numbers beside a bar. */
const NUMBERS = 88
const nameWidth = () => 34 + roomForNames(15)
/** Lower rows have no text. */
const LEAST_PITCH = 15

const NOTE = 'Only each key’s first copy counts.'
const GHOST = { fill: 'none', stroke: 'var(--ink)', strokeOpacity: 0.6, strokeDasharray: '3 2' }
const BOLD = { weight: 700, anchor: 'start' } as const

interface BalancesProps {
  box: Box
  balances: readonly Balance[]
  /** With copies, a server stores more than its own arcs. */
  hasCopies: boolean
}

/** A bar for each server, and below them those without virtual nodes, on one scale. */
export const Balances = memoByValue(function Balances({ box, balances, hasCopies }: BalancesProps) {
  const shown = balances.slice(0, box.height < 180 ? 1 : 2)
  const longest = Math.max(1, ...shown.flatMap(({ loads }) => loads.map(({ keys, gave }) => keys + gave)))
  const hasNote = hasCopies && box.height >= 130
  const unit = (box.width - nameWidth() - NUMBERS) / longest
  const height = (box.height - (hasNote ? 18 : 0)) / shown.length
  return (
    <g aria-hidden="true">
      {shown.map((balance, i) => (
        <g key={balance.tokens} transform={`translate(${box.x} ${box.y + i * height})`}>
          <Bars {...{ balance, unit, height }} width={box.width} index={i} />
        </g>
      ))}
      {hasNote && (
        <Label text={NOTE} x={box.x} y={box.y + box.height - 11} size={14} anchor="start" color="var(--dim)" />
      )}
    </g>
  )
})

function Bars(props: { balance: Balance; index: number; unit: number; width: number; height: number }) {
  const { balance, index, unit, width, height } = props
  const members = balance.loads.filter(({ isMember }) => isMember)
  const leaver = balance.loads.find(({ isMember, gave }) => !isMember && gave > 0)
  const pitch = Math.min(44, (height - TITLE - (height > 140 ? 10 : 0)) / members.length)
  const moves = movesText(balance, index)
  const hasText = pitch >= LEAST_PITCH
  const note = moves ?? (hasText ? 'share of the ring' : `${extent(members, ({ keys }) => keys).join(' to ')} keys`)
  const noteLook = moves ? { weight: 640 } : { color: 'var(--dim)' }
  const noteStart = width - textWidth(note, 14, 640)
  return (
    <>
      <Label text={balanceTitles(balance, index)} y={14} width={noteStart - 26} size={16} {...BOLD} />
      {leaver && (
        <rect x={noteStart - 18} y={8} width={12} height={12} rx={3} style={{ fill: ownerColor(leaver.index) }} />
      )}
      <Label text={note} x={width} y={14} size={14} anchor="end" {...noteLook} />
      {members.map((load, i) => (
        <g key={load.id} transform={`translate(${nameWidth()} ${TITLE + pitch * (i + 0.5)})`}>
          <Bar {...{ load, unit, hasText }} height={pitch * 0.8} isCompared={index > 0} />
          {hasText && !moves && (
            <Label text={percent(load.share)} x={width - nameWidth()} size={14} anchor="end" color="var(--dim)" />
          )}
        </g>
      ))}
    </>
  )
}

/** The keys that it kept, those that it took in their former owners' colours, and an outline for those that it gave. */
function Bar(props: { load: Load; unit: number; height: number; hasText: boolean; isCompared: boolean }) {
  const { load, unit, height, hasText, isCompared } = props
  const { id, index, keys, took, gave } = load
  const parts = [{ from: index, keys: keys - takenBy(load) }, ...took]
  const span = (start: number, count: number) => ({
    x: start * unit,
    y: -height / 2,
    width: Math.max(0.5, count * unit - 1.5),
    height,
    rx: Math.min(5, height / 4),
  })
  const change = changeText(load)
  const end = (keys + gave) * unit
  const moved = (gave + takenBy(load)) * unit
  const isInside = took.length + Math.sign(gave) === 1 && height >= 16 && moved > textWidth(change, 14, 700) + 4
  const countEnd = end + 10 + textWidth(`${keys}`, 15, 700)
  const changeLabel = isInside
    ? { text: change, x: end - moved / 2 - 1, weight: 700, color: gave > 0 ? 'var(--ink)' : 'var(--on-strong)' }
    : ({ text: change && `(${change})`, x: countEnd, anchor: 'start' } as const)
  return (
    <>
      {parts.map(({ from, keys: count }, i) => {
        const before = sum(parts.slice(0, i), (one) => one.keys)
        const opacity = isCompared && i === 0 ? 0.55 : 1
        return count > 0 && <rect key={from} {...span(before, count)} fill={ownerColor(from)} opacity={opacity} />
      })}
      {gave > 0 && <rect {...GHOST} {...span(keys, gave)} />}
      {hasText && (
        <>
          <Label text={fitName(id, nameWidth() - 4, 15)} x={-nameWidth()} {...BOLD} />
          <Label text={`${keys}`} x={end + 6} {...BOLD} />
          <Label {...changeLabel} size={14} />
        </>
      )}
    </>
  )
}
