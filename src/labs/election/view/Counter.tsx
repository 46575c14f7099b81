import {
  type Box,
  Card,
  clamp,
  Label,
  memoByValue,
  StagePart,
  textWidth,
  useIsFreePlay,
  useShows,
} from '../../../ui/index.ts'
import { isLock } from '../protocol/config.ts'
import type { ElectionView, RoundView, Term } from '../view-model/view-types.ts'
import { STRIP } from './layout.ts'
import { colorOfId, GOLD, isHollow } from './paint.ts'

const PAD = 16
const MOST_BLOCKS = 264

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
  return (
    <StagePart name="counter">
      <g
        transform={`translate(${box.x + PAD} ${box.y + (box.height - height) / 2})`}
        role="group"
        aria-label="Message counter"
      >
        <Card x={-PAD} y={0} width={box.width} height={height} />
        <Head
          {...{ total, width }}
          height={head}
          term={formula?.total ?? null}
          about={aboutOf(view, isStrip ? rows : [], formula)}
          instead={showsFormula ? insteadOf(view) : ''}
        />
        {isStrip ? (
          <Blocks
            y={head + 4}
            {...{ width }}
            height={12}
            most={Math.max(total, formula?.total.value ?? 0)}
            blocks={rows.flatMap((one) => blocksOf(round, one))}
            expected={formula?.total.value ?? 0}
          />
        ) : (
          <Rows {...{ round, formula, width, head, pitch, prefix }} />
        )}
        {!isStrip && heartbeats > 0 && (
          <Label
            text={`Not counted: ${heartbeats} heartbeats`}
            y={height - 19}
            anchor="start"
            size={14}
            color="var(--dim)"
          />
        )}
      </g>
    </StagePart>
  )
}

function Rows(props: {
  round: RoundView
  formula: RoundView['formula']
  width: number
  head: number
  pitch: number
  prefix: string
}) {
  const { round, formula, width, head, pitch, prefix } = props
  const most = Math.max(...round.rows.map(({ type, count }) => Math.max(count, formula?.parts[type]?.value ?? 0)))
  return round.rows.map((one, i) => (
    <g key={one.type} transform={`translate(0 ${head + i * pitch})`}>
      <path className="election-rule" d={`M0 0H${width}`} />
      <RowWords
        {...one}
        width={width}
        y={pitch * 0.27}
        term={one.type === 'Election' ? (formula?.parts.Election ?? null) : null}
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
  const right = { x: width, anchor: 'end', width: width - 78 } as const
  return (
    <>
      <Label
        text={String(total)}
        y={first}
        anchor="start"
        size={height * 0.5}
        width={84}
        weight={700}
        data={{ 'data-count': total }}
      />
      <Label text={total === 1 ? 'message' : 'messages'} y={second} anchor="start" size={15} color="var(--dim)" />
      <StagePart name="formula">
        {term && (
          <Label
            {...equation(term, total)}
            {...right}
            width={width - 88}
            y={first}
            size={Math.min(term.value === total ? 28 : 22, height * 0.38)}
            weight={640}
            data={{ 'data-formula': term.value }}
          />
        )}
        {!term && instead !== '' && (
          <Label text={instead} {...right} width={width - 88} y={first} size={17} color="var(--dim)" />
        )}
      </StagePart>
      <Label text={about} {...right} y={second} size={15} color="var(--dim)" />
    </>
  )
})

const RowWords = memoByValue(function RowWords(props: WordsProps & { type: string; count: number; y: number }) {
  const { type, count, y, width, term } = props
  const name = type.toLowerCase()
  const size = width > 300 ? 17 : 15
  const right = term && equation(term, count)
  const room = width - (right ? textWidth(right.text, 15, 400) + 14 : 0)
  const text =
    [`${count} ${name} ${count === 1 ? 'message' : 'messages'}`, `${name}: ${count}`].find(
      (one, i) => i > 0 || textWidth(one, size, 640) <= room,
    ) ?? ''
  return (
    <>
      <Label {...{ text, y, size }} anchor="start" weight={640} color={count === 0 ? 'var(--dim)' : undefined} />
      {right && (
        <Label {...right} x={width} y={y} anchor="end" size={15} width={width - textWidth(text, size, 640) - 8} />
      )}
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
  const places = Array.from(
    { length: Math.min(Math.max(expected, blocks.length), MOST_BLOCKS) },
    (_, i) => blocks[i] ?? { owner: 0, id: 0, isHollow: true },
  )
  return [...places.entries()].map(([i, { owner, id, isHollow }]) => (
    <g
      key={i}
      className="election-chip"
      data-filled={!isHollow || undefined}
      data-missing={i >= blocks.length || undefined}
      style={{ color: owner > 0 ? colorOfId(owner) : GOLD }}
      aria-hidden="true"
    >
      <rect x={i * step} y={y} width={wide} height={height} rx={Math.min(5, wide / 4)} />
      {owner > 0 && height >= 19 && wide >= 5 + 8 * `${prefix}${id}`.length && (
        <text x={i * step + wide / 2} y={y + height / 2 + 5}>
          {`${prefix}${id}`}
        </text>
      )}
    </g>
  ))
})
