import { expect, it } from 'vitest'
import { failuresOf, playScenario } from '../labs/support/play-scenario.testing.ts'

const SHOP = 'layout: shop, commit: saga, guests: 0, beans: 10'

it.each([
  [
    'transactions',
    'a row outlasts a crash before the first commit',
    `
servers: 1
setup: { config: { rows: x = 7 } }
script: [{ at: 10ms, do: { crash: db } }]
expect: [always row x is 7]`,
  ],
  [
    'transactions',
    'a committed row is not gone while the database is down',
    `
servers: 1
setup: { config: { rows: x = 7 } }
script: [{ at: 1ms, do: { T1: write x = 8 } }, { at: 1s, do: { crash: db } }]
expect: [db is down and row x is 8, always not row x is gone]`,
  ],
  [
    'transactions',
    'the stock keeps its beans through a crash before its first write',
    `
servers: 1
setup: { config: { ${SHOP} }, disk: { sync: 20ms } }
script: [{ at: 5ms, do: { crash: stock } }]
expect: [always the stock has 10 beans]`,
  ],
  [
    'transactions',
    'a saga on lying disks leaves nothing over without a crash',
    `
servers: 1
setup: { config: { ${SHOP} }, disk: { lying: true } }
script: [{ at: 1ms, do: { order: latte, client: c1 } }]
expect: [the order of c1 is over, always no violation]
until: 10s`,
  ],
  [
    'paxos',
    'a value stays chosen when its votes are wiped',
    `
script:
  - { at: 0ms, do: { propose: blue, via: n1 } }
  - { at: 2s, do: [{ crash: n1 }, { crash: n2 }, { crash: n3 }, { wipe: n1 }, { wipe: n2 }] }
expect: [{ expect: always a value is chosen, after: 1900ms }]`,
  ],
  [
    'raft',
    'a term stays reached when its only server is down',
    `
script:
  - { at: 0ms, do: [{ crash: n2 }, { crash: n3 }, { fire: n1 election }] }
  - { at: 100ms, do: { crash: n1 } }
setup: { config: { preVote: false } }
expect: [n1 is down and some server has reached term 1]`,
  ],
  [
    'chain',
    'goods stay shipped when the merchant is down',
    `
script: [{ at: 1ms, do: { pay: 10 coins } }, { at: 2s, do: { ship: c2 } }, { at: 2500ms, do: { crash: c2 } }]
expect: [c2 is down and the merchant shipped]`,
  ],
  [
    'zookeeper',
    'the store keeps the last work through a crash',
    `
script: [{ when: the store has the work of c1, delay: 100ms, do: { crash: store } }]
expect: [store is down and the store has the work of c1]`,
  ],
  [
    'generals',
    'two replicas still differ when one is down',
    `
servers: 4
setup: { network: { latency: 20ms }, config: { problem: replicas } }
script:
  - at: 0ms
    do: [{ traitor: r0 split }, { traitor: r1 split }, { write: x = 1, client: c1 }, { write: x = 2, client: c2 }]
  - { when: two loyal replicas differ, delay: 50ms, do: { crash: r2 } }
expect: [r2 is down and two loyal replicas differ]
until: 500ms`,
  ],
])('%s: %s', async (lab, _title, fields) => {
  expect(await failuresOf(lab, fields)).toEqual([])
})

const each = (verb: string): string => ['n1', 'n2', 'n3'].map((id) => `{ ${verb}: ${id} }`).join(', ')
const WIPE = `${each('crash')}, ${each('wipe')}`
const RING = 'config: { n: 3, r: 2, w: 2 }'

it.each([
  [
    'ring',
    'both siblings',
    ['c1#1', 'c2#1'],
    `
setup: { ${RING} }
script:
  - { at: 10ms, do: [{ writeBlind: x = 1, client: c1, via: n1 }, { writeBlind: x = 2, client: c2, via: n2 }] }
  - { at: 1s, do: [${WIPE}] }`,
  ],
  [
    'ring',
    'a write whose answer arrives after the wipe',
    ['c1#1'],
    `
setup: { ${RING} }
script:
  - { at: 10ms, do: [{ hold: n1 > c1 }, { write: x = 1, client: c1, via: n1 }] }
  - { at: 150ms, do: [${WIPE}, { release: all }] }`,
  ],
  [
    'ring',
    'nothing while two servers with lying disks have the write',
    [],
    `
setup: { ${RING}, disk: { lying: true } }
script: [{ at: 10ms, do: { write: x = 1 } }, { at: 1s, do: { crash: n3 } }]`,
  ],
  [
    'zookeeper',
    'a write whose answer arrives after the election',
    ['c3#1'],
    `
setup: { config: { topic: zab, clients: 3, sessionTimeout: 18s } }
script:
  - { at: 1400ms, do: { kill: n1 } }
  - { at: 1500ms, do: [{ hold: n3 > c3 }, { create: /a, client: c3 }] }
  - { at: 1700ms, do: [{ pause: n3 }, { crash: n2 }, { wipe: n2 }, { restart: n1 }, { restart: n2 }] }
  - { when: n1 is leader, delay: 10ms, do: { release: all } }
until: 8s`,
  ],
])('%s marks as lost: %s', async (lab, _title, operations, fields) => {
  const { lost, result } = await playScenario(lab, fields)
  expect(result.undone).toEqual([])
  expect(lost.map(({ operation }) => String(operation)).toSorted()).toEqual(operations)
})
