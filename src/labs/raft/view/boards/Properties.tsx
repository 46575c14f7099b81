import { Arrow, type Box, Card, type Cell, Label, Table, useShows } from '../../../../ui/index.ts'

/** Figure 3 of the paper, by the names of the monitors, with the rules that keep each property. */
const PROPERTIES = [
  ['Election Safety', 'A term has at most one leader.', 'one vote per term'],
  ['Leader Append-Only', 'A leader only adds to the end of its log.', 'only followers delete'],
  ['Log Matching', 'Logs that share an entry are equal up to it.', 'the consistency check'],
  ['Leader Completeness', 'Every later leader has every committed entry.', 'election restriction and own-term rule'],
  ['State Machine Safety', 'Servers never apply different entries at an index.', 'apply only what is committed'],
] as const

interface Props {
  broken: readonly string[]
  box: Box
  font: number
}

const verdictOn = (name: string, broken: readonly string[]) =>
  broken.includes(name) ? { text: `✕ ${name}`, color: 'var(--bad)' } : { text: `✓ ${name}`, color: 'var(--ok)' }

/** The five safety properties, and whether this run has kept them so far. */
export function Properties({ broken, box, font }: Props) {
  const showsRules = useShows('rules', false)
  if (showsRules && box.width > 720) return <Proof {...{ broken, box, font }} />
  const rows = PROPERTIES.map(([name, says, rule]) => {
    const { text, color } = verdictOn(name, broken)
    const about = showsRules ? rule : says
    const head: Cell = { text, color, anchor: 'start' }
    const cells: Cell[] = box.width > 520 ? [head, { text: about, anchor: 'start' }] : [{ ...head, note: about }]
    return { cells, lit: broken.includes(name) && color }
  })
  return <Table {...{ box, rows }} size={19} />
}

const GAP = 30

/** Each property with its rule, and an arrow to the property that builds on it. The first two share a column. */
function Proof({ broken, box, font }: Props) {
  const width = (box.width - 3 * GAP) / 4
  return PROPERTIES.map(([name, , rule], i) => {
    const [height, lines] = i < 2 ? [box.height / 2 - 4, 1] : [box.height, 2]
    const x = box.x + Math.max(0, i - 1) * (width + GAP)
    const words = { x: width / 2, width: width - 20, lines, least: i < 2 ? 0 : font }
    return (
      <g key={name} transform={`translate(${x} ${box.y + (i === 1 ? height + 8 : 0)})`}>
        <Card x={0} y={0} {...{ width, height }} rx={12} />
        <Label {...words} {...verdictOn(name, broken)} y={height * 0.32} size={font + 2} weight={700} />
        <Label {...words} text={rule} y={height * 0.68} size={font} />
        {i < 4 && <Arrow from={{ x: width + 3, y: height / 2 }} to={{ x: width + GAP - 2, y: height / 2 }} width={3} />}
      </g>
    )
  })
}
