import { groups } from 'd3'
import { Facts, type LabProps, PanelDrawing, Section } from '../../../ui/index.ts'
import type { GossipView } from '../view-model/view-types.ts'
import { truthText } from './describe.ts'
import { Doubted } from './Doubted.tsx'
import { Matrix } from './record/Matrix.tsx'
import { verdictRows } from './record/verdicts.ts'

/** The beliefs in words, and their matrix, for which a phone's stage has no room. */
export function Beliefs({ view, selected, onSelect }: LabProps<GossipView>) {
  return (
    <>
      <Section title="Who believes what of whom">
        {view.matrix === null ? (
          <Doubted view={view} onSelect={onSelect} />
        ) : (
          <>
            <p className="gossip-caption">
              {view.sides.length > 0 && 'Lines divide the sides of the cut.'} {truthText(view)}
            </p>
            <PanelDrawing height={360}>
              {(width) => (
                <Matrix rows={verdictRows(view)} box={{ x: 0, y: 0, width, height: 356 }} pointed={selected} />
              )}
            </PanelDrawing>
          </>
        )}
      </Section>
      {view.matrix !== null && (
        <Section title="Where they disagree">
          <Disagreements view={view} matrix={view.matrix} />
        </Section>
      )}
      <Totals view={view} />
    </>
  )
}

const NAMES = ['alive', 'suspect', 'dead', 'left', 'unknown'] as const

const MAX_LINES = 12

/** Lists the servers that the others disagree about. */
function Disagreements({ view, matrix }: { view: GossipView; matrix: readonly string[] }) {
  const lines = view.servers.flatMap(({ id }, j) => {
    const holders = view.servers.map((one, i) => ({ id: one.id, letter: i === j ? '-' : (matrix[i]?.[j] ?? '-') }))
    const held = groups(holders, ({ letter }) => letter).filter(([letter]) => letter !== '-')
    const [most, ...rest] = held.toSorted((x, y) => y[1].length - x[1].length)
    const few = rest.map(([letter, who]) => `${words(letter)} to ${names(who.map((one) => one.id))}`)
    return most && few[0] ? { id, words: few.join(', '), most: words(most[0]) } : []
  })
  if (lines.length === 0) return <p className="dim">Nowhere: all that run believe the same.</p>
  return (
    <ul className="plain-list gossip-lines">
      {lines.slice(0, MAX_LINES).map(({ id, words, most }) => (
        <li key={id}>
          <strong>{id}</strong> is {words}, and {most} to the others
        </li>
      ))}
      {lines.length > MAX_LINES && <li className="dim">and {lines.length - MAX_LINES} more</li>}
    </ul>
  )
}

const words = (letter: string): string => NAMES.find((name) => name.startsWith(letter)) ?? letter
const names = (who: readonly string[]): string => (who.length > 5 ? `${who.length} servers` : who.join(', '))

function Totals({ view }: { view: GossipView }) {
  const { probes, failedProbes, suspicions, deaths, refutations } = view.totals
  const { messages, bytes, mostBytes } = view.traffic
  const facts: [string, string][] = [
    ['Probes', `${probes.toLocaleString('en')}, ${failedProbes} of them failed`],
    ['Suspicions', suspicions.toLocaleString('en')],
    ['Declared dead', `${deaths} times, by servers whose own patience was over`],
    ['Refuted', `${refutations} accusations`],
    ['Messages', `${messages.toFixed(1)} a second from each server`],
    ['Bytes', `${Math.round(bytes)} a second from each, ${mostBytes} at most`],
  ]
  return (
    <Section title="So far, by the servers that run">
      <Facts facts={facts} />
    </Section>
  )
}
