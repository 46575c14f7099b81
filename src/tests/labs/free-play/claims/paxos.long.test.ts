import { acts, asks, ms, repairs, seconds } from '../../../../kit/index.ts'
import { check } from '../../../../labs/paxos/checks/situation.testing.ts'
import { lab } from '../../../../labs/paxos/lab.ts'
import type { PaxosView } from '../../../../labs/paxos/view-model/view-types.ts'
import type { Player } from '../player.testing.ts'
import { testClaims } from './claims.testing.ts'

function later(copy: Player): PaxosView {
  copy.wait(seconds(1.5))
  return copy.look<PaxosView>().view
}

function afterAllPropose(copy: Player): PaxosView {
  for (const id of copy.timeline.world.ids('server')) copy.press(acts(id, { type: 'begin', value: 'teal' }))
  return later(copy)
}

function nobodyCanWrite(copy: Player): boolean {
  later(copy)
  const { at } = copy.timeline.moment
  for (const id of copy.timeline.world.ids('client')) copy.press(asks(id, { type: 'write', key: 'probe', value: '1' }))
  later(copy)
  return !copy.look().context.requests.some(({ cause, verdict }) => cause.at >= at && verdict === 'ok')
}

const chosenIn = ({ ballots }: PaxosView) => ballots.filter(({ fate }) => fate === 'chosen')

testClaims<PaxosView>(lab, check, [
  {
    says: /no value can be chosen/i,
    play: { sandbox: 'value', steps: ['cut n2', 'cut n1'] },
    holds: (copy) => afterAllPropose(copy).chosen === null,
  },
  {
    says: /so nothing is chosen|^Nothing is chosen/,
    play: { sandbox: 'value', steps: ['duel', 'propose', ms(80)] },
    holds: (copy) => later(copy).chosen === null,
  },
  {
    says: /no ballot can succeed/,
    play: { sandbox: 'value', steps: ['propose', ms(200), 'crash n1 n3'] },
    holds: (copy, { view }) =>
      chosenIn(afterAllPropose(copy)).every(({ ballot }) => view.ballots.some((old) => old.ballot === ballot)),
  },
  {
    says: /ballot cannot finish|can reach a quorum/,
    play: { sandbox: 'value', steps: ['duel', 'pause n2', 'crash n3'] },
    holds: (copy, { view, situation }) =>
      chosenIn(later(copy)).every(
        ({ ballot, owner }) => !situation.about?.includes(owner) || chosenIn(view).some((old) => old.ballot === ballot),
      ),
  },
  {
    says: /chosen for good|can never change|stays chosen/,
    play: { sandbox: 'value', steps: ['propose', ms(200)] },
    holds(copy, { view, context }) {
      for (const repair of repairs(context.world)) if ('commands' in repair) copy.press(repair)
      return chosenIn(afterAllPropose(copy)).every(({ value }) => value?.text === view.chosen?.text)
    },
  },
  {
    says: /no (command|later command|key) can be|prevent an election/i,
    play: { sandbox: 'log', steps: ['crash n2 n1'] },
    holds: nobodyCanWrite,
  },
  {
    says: /(n\d) still thinks that it leads, but can choose nothing/,
    play: { sandbox: 'log', steps: [ms(100), 'cut n1', seconds(1)] },
    holds(copy, _, [, via = '']) {
      copy.press(asks(via.replace('n', 'c'), { type: 'write', key: 'probe', value: '1', via }))
      const slots = later(copy).log?.rows.flatMap((row) => row.slots) ?? []
      return !slots.some(({ text, kind, by }) => text.startsWith('probe') && kind !== 'voted' && by === via)
    },
  },
  {
    says: /waits in vain/,
    play: {
      sandbox: 'keys',
      steps: ['crash n1', asks('c1', { type: 'serialRead', key: 'neo', via: 'n1' }), ms(50), 'restart n1', ms(100)],
    },
    holds: (copy, { situation }) =>
      later(copy).clients.some(
        ({ id, request }) => situation.about?.includes(id) && request?.outcome?.type === 'unknown',
      ),
  },
  {
    says: /failed, and changed nothing/,
    play: { sandbox: 'keys', steps: [asks('c1', { type: 'read', key: 'neo' }), ms(100)] },
    holds: (copy, { view }) => JSON.stringify(later(copy).keys) === JSON.stringify(view.keys),
  },
])
