import { expect, it } from 'vitest'
import { failuresOf, playScenario } from '../../../tests/labs/support/play-scenario.testing.ts'

const SCENARIOS = {
  'a ring that elects a lower id breaks One Leader': `
servers: 5
setup: { config: { algorithm: ring }, mistakes: [forwardEveryId] }
script:
  - { at: 100ms, do: { elect: n2 } }
expect:
  - everyone follows n2
  - violation of "One Leader"
until: 2s`,

  'so does a bully that wins below a running server': `
servers: 5
setup: { config: { heartbeat: 0ms }, mistakes: [askNextOnly] }
script:
  - { at: 0ms, do: [{ crash: n5 }, { crash: n3 }, { elect: n2 }] }
expect: [there are 1 leaders and violation of "One Leader"]`,

  'a restart before the first sync starts an election': `
setup: { config: { algorithm: bully, heartbeat: 0ms }, disk: { sync: 20ms } }
script:
  - { at: 5ms, do: { crash: n3 } }
  - { at: 100ms, do: { elect: n2 } }
  - { at: 500ms, do: { restart: n3 } }
expect:
  - { expect: everyone follows n3 and there are 1 leaders, after: 1s }
until: 3s`,

  'a restart from a lying disk starts an election': `
setup: { config: { heartbeat: 0ms }, disk: { lying: true } }
script:
  - { at: 5ms, do: [{ crash: n3 }, { elect: n2 }] }
  - { at: 500ms, do: [{ restart: n3 }] }
expect: [{ expect: always everyone follows n3, after: 1s }]`,

  'in version 1 it does not': `
rules: 1
setup: { config: { heartbeat: 0ms }, disk: { lying: true } }
script:
  - { at: 5ms, do: [{ crash: n3 }, { elect: n2 }] }
  - { at: 500ms, do: [{ restart: n3 }] }
expect: [{ expect: always there are 2 leaders, after: 1s }]`,

  'an unanswered write does not hide the loss of a saved one': `
script:
  - { at: 100ms, do: { cut: n1 n2 | n3 } }
  - { at: 1s, do: { write: x = 2, via: n2, client: c2, as: saved } }
  - { at: 1100ms, do: { hold: n2 > c2 } }
  - { at: 1200ms, do: { write: x = 3, via: n2, client: c2 } }
  - { at: 1300ms, do: { heal: all } }
  - { at: 2500ms, do: { read: x, via: n3, client: c3, as: healed } }
expect:
  - saved returned ok
  - healed returned nothing
  - a saved write is lost
until: 3s`,

  'a write is lost although its “ok” arrives after the erasure': `
setup: { config: { algorithm: bully } }
script:
  - { at: 100ms, do: [{ cut: n1 n2 | n3 }] }
  - { at: 1000ms, do: [{ hold: n2 > c2 }, { write: x = 2, via: n2 }] }
  - { at: 1100ms, do: [{ heal: all }] }
  - { at: 1400ms, do: [{ release: n2 > c2 }] }
expect: [always not a saved write is lost within 1399ms, a saved write is lost]`,

  'a wipe of all servers loses every saved write': `
setup: { config: { algorithm: bully } }
script:
  - { at: 100ms, do: [${Array.from({ length: 10 }, (_, i) => `{ write: k${i} = 1 }`).join(', ')}] }
  - { at: 1s, do: [{ crash: n1 }, { crash: n2 }, { crash: n3 }] }
  - { at: 2s, do: [{ wipe: n1 }, { wipe: n2 }, { wipe: n3 }] }
expect: [always no acknowledged write is lost within 1999ms, 10 acknowledged writes are lost]`,

  'a duplicated request is not blamed on the lock': `
setup: { config: { algorithm: central } }
script:
  - { at: 100ms, do: { request: n1 } }
  - { at: 105ms, do: { duplicate: n1 > m1 } }
  - { at: 1s, do: { request: n2 } }
expect:
  - always not violation of "Everyone Is Served"
until: 3s`,

  'a ring skips dead servers': `
servers: 5
setup: { config: { algorithm: ring, skipDead: true } }
script:
  - { at: 0ms, do: [{ crash: n5 }, { crash: n1 }, { elect: n2 }] }
expect: [everyone follows n4 and the round is over]`,

  'a ring starts again if its candidate dies': `
servers: 5
setup: { config: { algorithm: ring, skipDead: true } }
script:
  - { at: 0ms, do: [{ elect: n5 }] }
  - { at: 15ms, do: [{ crash: n5 }] }
expect: [everyone follows n4 and the round is over]`,

  'the last server of a ring elects itself': `
setup: { config: { algorithm: ring, skipDead: true } }
script:
  - { at: 0ms, do: [{ crash: n2 }, { crash: n3 }, { elect: n1 }] }
expect: [n1 is leader and the round is over]`,

  'a ring that skips has a leader on each side of a cut': `
servers: 5
setup: { config: { algorithm: ring, skipDead: true } }
script:
  - { at: 0ms, do: [{ cut: n1 n2 | others }, { elect: n1 }, { elect: n3 }] }
expect: [n2 is leader and n5 is leader]`,

  'a ring takes the ids of an exercise': `
servers: 5
setup: { config: { algorithm: ring, ringIds: 17 24 1 28 15 } }
script:
  - { at: 0ms, do: [{ elect: n1 }] }
expect: [everyone follows n4 and the round has 13 messages and the count equals its formula]`,
}

it.each(Object.entries(SCENARIOS))('%s', async (_title, fields) => {
  expect(await failuresOf('election', fields)).toEqual([])
})

it.each(['7', '1 1', '1 1000', '1 x'])('refuses the ids “%s”', async (ids) => {
  await expect(playScenario('election', `setup: { config: { algorithm: ring, ringIds: "${ids}" } }`)).rejects.toThrow(
    'ringIds: ',
  )
})
