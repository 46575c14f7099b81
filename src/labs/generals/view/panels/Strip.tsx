import { range } from 'd3'
import { percent, who } from '../../../../kit/index.ts'
import { DataTable, type LabProps, Section, Stepper } from '../../../../ui/index.ts'
import type { ArmiesView, GeneralsView, StripRow } from '../../view-model/view-types.ts'

/** Shows why no number of acknowledgements is enough, with a row for each message that can be lost. */
export function Strip({ armies, begin }: LabProps<GeneralsView> & { armies: ArmiesView }) {
  const { words, rows, arrived, tried } = armies
  return (
    <Section title="Why doesn’t one more acknowledgement help?" className="generals-strip">
      <p>
        The sender of the last message <strong>cannot know whether it arrived</strong>, so it acts the same either way.
        Each row loses one more message.
      </p>
      <ol className="plain-list">
        {rows.map((row) => (
          <li key={row.arrived}>
            <Row row={row} words={words} isNow={row.arrived === arrived} />
            {row.blind !== null && <p className="tie">↕ {row.blind} cannot tell these two apart</p>}
          </li>
        ))}
      </ol>
      <p>
        In the top row both attack. In the bottom row {who('A2')} has no order and stays. Only one army can change its
        mind from row to row, so <strong>some row leaves one army alone</strong>, however many messages you add.
      </p>
      <p className="generals-says">{triedText(tried)}</p>
      <Stepper
        label="Messages"
        value={words}
        min={1}
        max={16}
        disabled={begin === undefined ? 'the challenge sets this' : null}
        onChange={(to) => begin?.({ config: { words: to } })}
      />
      <Odds {...armies} />
    </Section>
  )
}

function triedText({ most, patterns, alone }: ArmiesView['tried']): string {
  const bound = `Every loss pattern is tried for up to ${most} messengers`
  return patterns === 0
    ? `${bound}. This plan has more, and the rows above prove it for any number.`
    : `${bound}. This plan has ${patterns.toLocaleString('en')} patterns, and one army attacks alone in ${alone.toLocaleString('en')} of them.`
}

function arrivalsText(arrived: number, words: number): string {
  if (arrived === words) return ['it arrives', 'both arrive'][words - 1] ?? `all ${words} arrive`
  return arrived === 0 ? 'none arrives' : `${arrived} of ${words} arrive`
}

function Row({ row, words, isNow }: { row: StripRow; words: number; isNow: boolean }) {
  const { arrived, first, second } = row
  const alone = first !== second
  const end = first && second ? 'both attack' : alone ? `${who(first ? 'A1' : 'A2')} attacks alone` : 'nobody attacks'
  return (
    <div className="strip-row" data-alone={alone || undefined} aria-current={isNow || undefined}>
      <span className="words" aria-hidden="true">
        {range(words).map((i) => (
          <i key={i} data-came={i < arrived || undefined} data-lost={i === arrived || undefined} />
        ))}
      </span>
      <span>{arrivalsText(arrived, words)}</span>
      <strong>{end}</strong>
    </div>
  )
}

/** The odds of this plan under random loss, compared with sending only copies of the order. */
function Odds({ words, copies, loss, chances, asCopies }: ArmiesView) {
  if (chances === null || asCopies === null || chances.alone === 0) return null
  const plans = [
    { name: 'this plan', ...chances },
    { name: `${words * copies} messengers, all with the order`, ...asCopies },
  ]
  return (
    <DataTable
      dense
      className="generals-odds"
      caption={`Copies do help. If ${percent(loss)} of the messengers are lost at random:`}
      rows={words > 1 ? plans : plans.slice(0, 1)}
      columns={[
        { cell: ({ name }) => name },
        { title: 'both attack', cell: ({ both }) => chance(both) },
        { title: 'one alone', cell: ({ alone }) => chance(alone) },
      ]}
    />
  )
}

/** The risk of one army alone can be tiny, so it gets more decimals. */
const chance = (share: number): string => percent(share, share < 0.01 ? 3 : 1)
