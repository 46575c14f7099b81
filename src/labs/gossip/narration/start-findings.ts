import type { StartContext, StartFinding } from '../../../kit/index.ts'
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

/** For each server with a given table, or else the first two: what each piece of news from the others does to it. */
export function startFindings(state: GivenState, { servers }: StartContext<Gossip>): StartFinding<Gossip>[] {
  const holders = Object.keys(state.tables)
  return (holders.length > 1 ? holders : servers.slice(0, 2)).flatMap((holder) => {
    const rows = Object.entries(state.tables).flatMap(([from, table]) =>
      Object.entries(from === holder ? {} : table).map(([node, news]) => {
        const row = givenRow(state, holder, node)
        const taken: Row = node === holder ? { standing: 'alive', incarnation: news.incarnation + 1 } : news
        const here = overrides(news, row) ? taken : row
        const paper = overridesInPaper(news, row) ? (isGone(news) ? news : taken) : row
        const outcome = here === row ? 'stays' : `${node === holder ? 'refutes with' : 'becomes'} ${rowText(here)}`
        return [
          `${from}: ${node} ${rowText(news)}`,
          rowText(row),
          paper === here ? outcome : `${outcome} (in the SWIM paper: ${rowText(paper)})`,
        ]
      }),
    )
    const title = `What does ${holder} do with each piece of news, if it comes first?`
    return rows.length === 0 ? [] : [{ title, table: { columns: ['News', 'Its row', 'Result'], rows } }]
  })
}
