import { expect, test } from 'vitest'
import { takenBack } from '../../../kit/testing/power-failures.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import type { Transactions } from '../types.ts'

const SEEDS = [1, 2, 3, 4, 5, 6]

function inShop({ shop }: Transactions['view'], server: string): string[] {
  if (shop === null) return []
  const isSaga = shop.commit === 'saga'
  // The desk logs nothing about an order that it has closed.
  if (server === 'desk')
    return shop.tickets.flatMap(({ order, desk, hasCommit, log }) =>
      desk && (isSaga || hasCommit) ? `${order}: ${log}` : [],
    )
  const cells = shop.tickets.flatMap(({ order, cells: all }) =>
    all.flatMap(({ service, first, second }) => {
      const isBound = first === 'done' && (isSaga || second !== 'undone')
      return service === server && isBound ? `${order}: yes, then ${second}` : []
    }),
  )
  return [...cells, JSON.stringify(shop.books), `voted: ${shop.services.find(({ id }) => id === server)?.hasVoted}`]
}

const inDatabase = ({ database }: Transactions['view']): string[] =>
  (database?.rows ?? []).flatMap(({ id, versions }) => {
    const value = versions.findLast(({ committed }) => committed)?.value ?? null
    return value === null ? [] : `${id} = ${value}`
  })

test.each([
  ['two-phase commit', { layout: 'shop', commit: 'twoPhase' }, inShop],
  ['a saga', { layout: 'shop', commit: 'saga' }, inShop],
  ['the database', { layout: 'database' }, inDatabase],
] as const)('a power failure takes back nothing that %s shows as voted or committed', (_, config, claims) => {
  const { lost, tested } = takenBack(lab, plan, { seeds: SEEDS, config, claims })
  expect(lost.slice(0, 3)).toEqual([])
  expect(tested).toBeGreaterThan(200)
})
