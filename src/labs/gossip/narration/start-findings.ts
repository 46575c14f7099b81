import type { ProcessId, StartContext, StartFinding, StartQuestion } from '../../../kit/index.ts'
import { givenRow, type GivenState } from '../protocol/given-state.ts'
import type { Row } from '../protocol/member-list.ts'
import type { Gossip } from '../types.ts'
import { rowText } from '../view-model/words.ts'

const isGone = ({ standing }: Row): boolean => standing === 'dead' || standing === 'left'

/** Whether the news replaces the row in this lab, which follows memberlist. A test compares it with the engine. */
export function overrides(news: Row, row: Row): boolean {
  if (news.standing === 'alive') return news.incarnation > row.incarnation
  return news.incarnation >= row.incarnation && (isGone(news) ? !isGone(row) : row.standing === 'alive')
}

/** The same by SWIM §4.2, where a death is final and a newer suspicion replaces an older one. */
export function overridesInPaper(news: Row, row: Row): boolean {
  if (isGone(row) || isGone(news)) return !isGone(row)
  return news.incarnation > row.incarnation || overrides(news, row)
}

const DIFFERENCES = {
  death:
    'In memberlist, a death has an incarnation: an older one loses, and only a newer “alive” undoes it. In the SWIM paper, it is final.',
  suspicion:
    'In memberlist, a second suspicion only confirms the first: the row keeps its incarnation, even against a higher one.',
}

/** What news about `node` does to its row at `holder`. */
function hear(holder: ProcessId, from: ProcessId, [node, news]: [ProcessId, Row], row: Row) {
  const taken: Row = node === holder ? { standing: 'alive', incarnation: news.incarnation + 1 } : news
  const after = overrides(news, row) ? taken : row
  const paper = overridesInPaper(news, row) ? (isGone(news) ? news : taken) : row
  const outcome = after === row ? 'stays' : `${node === holder ? 'refutes with' : 'becomes'} ${rowText(after)}`
  const result = paper === after ? outcome : `${outcome} (in the SWIM paper: ${rowText(paper)})`
  return {
    after,
    cells: [`${from}: ${node} ${rowText(news)}`, rowText(row), result],
    differences: paper === after ? [] : [DIFFERENCES[isGone(news) || isGone(row) ? 'death' : 'suspicion']],
  }
}

const findingOf = (title: string, heard: readonly ReturnType<typeof hear>[]): StartFinding<Gossip> => ({
  title,
  text: [...new Set(heard.flatMap(({ differences }) => differences))].join(' '),
  table: { columns: ['News', 'Its row', 'Result'], rows: heard.map(({ cells }) => cells) },
})

/** For each server with a given table, or else the first two: what each piece of news from the others does to it. */
export function startFindings(state: GivenState, { servers }: StartContext<Gossip>): StartFinding<Gossip>[] {
  const holders = Object.keys(state.tables)
  return (holders.length > 1 ? holders : servers.slice(0, 2)).flatMap((holder) => {
    const heard = Object.entries(state.tables).flatMap(([from, table]) =>
      Object.entries(from === holder ? {} : table).map((news) =>
        hear(holder, from, news, givenRow(state, holder, news[0])),
      ),
    )
    return heard.length === 0
      ? []
      : findingOf(`What does ${holder} do with each piece of news, if it comes first?`, heard)
  })
}

export const newsInOrder: StartQuestion<Gossip, GivenState> = {
  label: 'What if one server hears the others in turn?',
  fields: [
    { name: 'holder', label: 'Receiver', says: '', example: 'g1', size: 'short' },
    { name: 'senders', label: 'Senders', says: 'In the order in which their rows arrive.', example: 'g2 g3' },
  ],
  answer(given, state, { servers }) {
    const holder = given.field('holder').server(servers)
    const senders = given
      .field('senders')
      .words(servers.length, 'servers')
      .map((word) => word.server(servers))
    const rows = new Map<ProcessId, Row>()
    const heard = senders.flatMap((from) =>
      Object.entries(state.tables[from] ?? {}).map(([node, news]) => {
        const step = hear(holder, from, [node, news], rows.get(node) ?? givenRow(state, holder, node))
        rows.set(node, step.after)
        return step
      }),
    )
    if (heard.length === 0) return [{ title: 'None of these senders has a given member table' }]
    const text = `${[...rows].map(([node, row]) => `${node} ${rowText(row)}`).join(', ')}.`
    return [{ title: `${holder}’s rows in the end`, text }, findingOf('Step by step', heard)]
  },
}
