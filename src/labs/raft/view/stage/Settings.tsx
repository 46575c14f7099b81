import type { WorldView } from '../../../../kit/index.ts'
import { fitText, Label, memoByValue } from '../../../../ui/index.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import { READS } from '../../narration/labels.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import type { Sizes } from './layout.ts'

interface Rule {
  name: string
  value: string
  isUsual?: boolean
  /** It allows wrong answers. */
  isRisky?: boolean
}

/** The height that the settings take where they stand in one line. */
export const LINE = 20

/** The settings that decide what a client is told. A request's own read mode takes the place of the setting. */
export function rulesOf({ settings, clients }: RaftView, world: WorldView): Rule[] {
  const { mistakes, preVote, checkQuorum } = world.config as RaftConfig
  const latest = clients.toSorted((a, b) => (b.ended?.at ?? 0) - (a.ended?.at ?? 0))[0]
  const mode = (clients.find(({ text }) => text !== null) ?? latest)?.mode ?? settings.readMode
  const isEarly = mistakes.answerBeforeCommit
  const extras = [...(preVote ? ['pre-vote'] : []), ...(checkQuorum ? ['check-quorum'] : [])]
  const [first = '', ...more] = isEarly && settings.mistakes.length === 1 ? [] : settings.mistakes
  const all: Rule[] = [
    { name: 'Mistake', value: more.length > 0 ? `${more.length + 1} switched on` : first.toLowerCase(), isRisky: true },
    { name: 'Reads', value: READS[mode][0], isUsual: mode === 'log', isRisky: mode === 'dirty' },
    { name: 'Confirm', value: isEarly ? 'at once' : 'after a majority', isUsual: !isEarly, isRisky: isEarly },
    { name: 'With', value: extras.join(', ') },
  ]
  return all.filter(({ value }) => value !== '')
}

const colorOf = (isRisky = false) => (isRisky ? 'var(--warn)' : undefined)

/** On the right pier, as many as fit. A narrow stage has them in its last line. */
export const Settings = memoByValue(function Settings({ rules, sizes }: { rules: readonly Rule[]; sizes: Sizes }) {
  const { width, piers, floor, shelf, below, font } = sizes
  const [, pier] = piers
  const top = floor + shelf
  if (pier === undefined) {
    const texts = rules.map(({ name, value }) => `${name}: ${value}`)
    const color = colorOf(rules.some(({ isRisky }) => isRisky))
    const text = [texts.join(' · '), texts[0] ?? '']
    return <Label {...{ text, color }} x={width / 2} y={top + below + 7} size={font} width={width - 90} weight={620} />
  }
  const [size, room] = [Math.min(15, font), pier.width - 16]
  const heights = rules.map(
    ({ value }) => size * (2.2 + 1.25 * fitText(value, { width: room, size, lines: 4, font: 620 }).lines.length),
  )
  return rules.map(({ name, value, isRisky }, i) => {
    const y = heights.slice(0, i).reduce((sum, height) => sum + height, font * 1.8)
    return (
      y + (heights[i] ?? 0) - size * 1.4 < below - (i === 0 ? 0 : 30) && (
        <g key={name} data-setting={name} transform={`translate(${pier.x + pier.width / 2} ${top + y})`}>
          <Label text={isRisky ? `⚠\uFE0E ${name}` : name} className="note" size={size} color={colorOf(isRisky)} />
          <Label
            text={value}
            y={size * 1.3}
            from="first"
            lines={4}
            width={room}
            size={size}
            weight={620}
            color={colorOf(isRisky)}
          />
        </g>
      )
    )
  })
})
