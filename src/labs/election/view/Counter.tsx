import { range } from 'd3'
import {
  type Box,
  Card,
  clamp,
  Label,
  memoByValue,
  Plate,
  StagePart,
  textWidth,
  useIsFreePlay,
  useShows,
} from '../../../ui/index.ts'
import { isLock } from '../protocol/config.ts'
import type { ElectionView, RoundView, Term } from '../view-model/view-types.ts'
import { STRIP } from './layout.ts'
import { chip, colorOfId, GOLD, isHollow } from './paint.ts'

const PAD = 16
const MOST_BLOCKS = 264
const NOTE = { anchor: 'start', color: 'var(--dim)' } as const

interface Block {
  owner: number
  id: number
  isHollow: boolean
}

/** The messages of the round, one block each, beside what their formula predicts. */
export function Counter({ view, box }: { view: ElectionView; box: Box }) {
  const { round } = view
  const showsFormula = useShows('formula')
  // On the ring, a block shows the id that its message carries. Elsewhere it names a server.
  const prefix = useIsFreePlay() && view.algorithm !== 'ring' ? 'n' : ''
  const formula = showsFormula ? round.formula : null
  const { rows, total, heartbeats } = round
  const isStrip = box.height <= STRIP
  const foot = heartbeats > 0 ? 32 : 6
  const head = isStrip ? 58 : clamp(box.height * 0.28, 74, 122)
  const pitch = Math.min(88, (box.height - head - foot) / rows.length)
  const height = isStrip ? STRIP : head + pitch * rows.length + foot
  const width = box.width - 2 * PAD
  const top = box.y + (box.height - height) / 2
  const expected = formula?.total.value ?? 0
  const blocks = isStrip ? rows.flatMap((one) => blocksOf(round, one)) : []
  return (
    <StagePart name="counter">
      <g transform={`translate(${box.x + PAD} ${top})`} role="group" aria-label="Message counter">
        <Card x={-PAD} y={0} width={box.width} height={height} />
        <Head
          {...{ total, width }}
          height={head}
          term={formula?.total ?? null}
          about={aboutOf(view, isStrip ? rows : [], formula)}
          instead={showsFormula ? insteadOf(view) : ''}
        />
        {isStrip ? (
          <Blocks y={head + 4} {...{ width, expected, blocks }} height={12} most={Math.max(total, expected)} />
        ) : (
          <Rows {...{ round, formula, width, head, pitch, prefix }} />
        )}
        {!isStrip && heartbeats > 0 && (
          <Label {...NOTE} text={`Not counted: ${heartbeats} heartbeats`} y={height - 19} size={14} />
        )}
      </g>
    </StagePart>
  )
}

function Rows(
  props: Pick<RoundView, 'formula'> & { round: RoundView; prefix: string } & Record<'width' | 'head' | 'pitch', number>,
) {
  const { round, formula, width, head, pitch, prefix } = props
  const most = Math.max(...round.rows.map(({ type, count }) => Math.max(count, formula?.parts[type]?.value ?? 0)))
  return round.rows.map((one, i) => (
    <g key={one.type} transform={`translate(0 ${head + i * pitch})`}>
      <path d={`M0 0H${width}`} stroke="var(--line)" />
      <RowWords
        {...one}
        width={width}
        y={pitch * 0.27}
        term={(one.type === 'Election' && formula?.parts.Election) || null}
      />
      <Blocks
        y={pitch * 0.5}
        {...{ width, most, prefix }}
        height={Math.min(32, pitch * 0.42)}
        blocks={blocksOf(round, one)}
        expected={formula?.parts[one.type]?.value ?? 0}
      />
    </g>
  ))
}

/** The line under the formula, the longest wording first. A strip has no rows, so it lists them here. */
function aboutOf({ servers, round }: ElectionView, rows: RoundView['rows'], formula: RoundView['formula']): string[] {
  const size = `n = ${servers.length}`
  const sum = rows
    .filter(({ count }) => count > 0)
    .map(({ type, count }) => `${count} ${type.toLowerCase()}`)
    .join(' + ')
  if (formula === null && rows.length > 1 && sum !== '') return [sum, `${servers.length} servers`]
  if (formula === null) return [`${servers.length} servers`]
  const lead = formula.total.value === round.total ? size : 'expected'
  return [`${lead}${lead === size ? ',' : ':'} ${formula.case}`, lead]
}

/** What stands in the place of a missing formula. */
function insteadOf({ algorithm, round: { starters, total } }: ElectionView): string {
  if (algorithm === 'token') return starters.length > 0 ? `since ${starters[0]} asked` : 'and counting'
  if (total > 0) return ''
  return isLock(algorithm) ? 'no request yet' : 'no election yet'
}

/** Messages that the round does not list, such as the token's, have no owner. */
function blocksOf({ hops }: RoundView, { type, count }: RoundView['rows'][number]): Block[] {
  const listed = type === 'Token' ? [] : hops.filter((hop) => hop.type === type)
  const owners = listed.toSorted((a, b) => a.id - b.id)
  return Array.from({ length: Math.min(count, MOST_BLOCKS) }, (_, i) => ({
    owner: owners[i]?.owner ?? 0,
    id: owners[i]?.id ?? 0,
    isHollow: isHollow(type),
  }))
}

/** A formula with its value. It gets a tick when the round has exactly that many messages. */
function equation({ text, value }: Term, count: number) {
  const isMet = count === value
  return { text: `${text} = ${value}${isMet ? ' ✓' : ''}`, color: isMet ? 'var(--ok)' : 'var(--dim)' }
}

interface WordsProps {
  width: number
  term: Term | null
}

const Head = memoByValue(function Head(
  props: WordsProps & { total: number; height: number; about: readonly string[]; instead: string },
) {
  const { total, width, height, term, about, instead } = props
  const first = height * 0.41
  const second = height * 0.8
  const right = { x: width, y: first, anchor: 'end', width: width - 88 } as const
  const count = { text: `${total}`, data: { 'data-count': total } }
  const formula = term && { ...equation(term, total), data: { 'data-formula': term.value } }
  const size = Math.min(term?.value === total ? 28 : 22, height * 0.38)
  return (
    <>
      <Label {...count} y={first} anchor="start" size={height * 0.5} width={84} weight={700} />
      <Label {...NOTE} text={total === 1 ? 'message' : 'messages'} y={second} />
      <StagePart name="formula">
        <Label
          {...right}
          {...(formula ? { ...formula, size, weight: 640 } : { text: instead, size: 17, color: 'var(--dim)' })}
        />
      </StagePart>
      <Label {...right} text={about} y={second} width={width - 78} color="var(--dim)" />
    </>
  )
})

const RowWords = memoByValue(function RowWords(props: WordsProps & { type: string; count: number; y: number }) {
  const { type, count, y, width, term } = props
  const name = type.toLowerCase()
  const size = width > 300 ? 17 : 15
  const right = term && equation(term, count)
  const room = width - (right ? textWidth(right.text, 15, 400) + 14 : 0)
  const long = `${count} ${name} ${count === 1 ? 'message' : 'messages'}`
  const text = textWidth(long, size) <= room ? long : `${name}: ${count}`
  return (
    <>
      <Label {...{ text, y, size }} anchor="start" weight={640} color={count === 0 ? 'var(--dim)' : undefined} />
      {right && <Label {...right} x={width} y={y} anchor="end" width={width - textWidth(text, size) - 8} />}
    </>
  )
})

const Blocks = memoByValue(function Blocks(props: {
  y: number
  width: number
  height: number
  most: number
  blocks: Block[]
  prefix?: string
  /** The formula's number. Those still to come are empty places. */
  expected: number
}) {
  const { y, width, height, most, blocks, expected, prefix = '' } = props
  const step = Math.min(32, width / clamp(most, 1, MOST_BLOCKS))
  const wide = step > 6 ? step - 3 : step
  return range(Math.min(Math.max(expected, blocks.length), MOST_BLOCKS)).map((i) => {
    const { owner = 0, id = 0, isHollow = true } = blocks[i] ?? {}
    const name = `${prefix}${id}`
    const look = i >= blocks.length ? 'missing' : isHollow ? 'hollow' : 'filled'
    return (
      <g key={i} aria-hidden="true">
        <Plate
          {...chip(look, owner > 0 ? colorOfId(owner) : GOLD)}
          box={{ x: i * step, y, width: wide, height }}
          rx={Math.min(5, wide / 4)}
          text={owner > 0 && height >= 19 && wide >= textWidth(name, 14) + 4 ? name : ''}
        />
      </g>
    )
  })
})
