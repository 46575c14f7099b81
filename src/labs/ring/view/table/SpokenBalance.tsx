import { memo } from 'react'
import { percent, plural, who } from '../../../../kit/index.ts'
import type { Balance, Load } from '../../view-model/table/balance.ts'
import { balanceTitles, changeText, movesText } from './balance-words.ts'

const describe = (load: Load): string =>
  [`${who(load.id)}: ${plural(load.keys, 'key')}`, changeText(load), `${percent(load.share)} of the ring`]
    .filter(Boolean)
    .join(', ')

/** The bars for screen readers. */
export const SpokenBalance = memo(function SpokenBalance({ balances }: { balances: readonly Balance[] }) {
  return balances.map((balance, i) => {
    const title = [balanceTitles(balance, i)[0], movesText(balance, i) ?? []].flat().join(': ')
    return (
      <ul key={title} className="visually-hidden" aria-label={title}>
        {balance.loads.map((load) => load.isMember && <li key={load.id}>{describe(load)}</li>)}
      </ul>
    )
  })
})
