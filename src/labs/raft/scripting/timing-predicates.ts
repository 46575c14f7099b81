import { byPattern, ms, type Predicate, type Seen } from '../../../kit/index.ts'
import { DEFAULT_CONFIG } from '../protocol/config.ts'
import type { Outcome } from '../protocol/operations.ts'
import { READ_MODES } from '../protocol/messages.ts'
import type { Raft } from '../types.ts'
import { sentBy } from '../view-model/network-view.ts'

const records = ({ history }: Seen) => history?.records ?? []
const isOk = ({ outcome }: { outcome: unknown }): boolean => (outcome as Outcome).type === 'ok'

/** Conditions about how fast and how much. */
export const timingPredicates: readonly Predicate<Raft>[] = byPattern({
  'NUMBER of the last NUMBER operations took less than NUMBER ms': {
    says: 'At least this many succeeded in that time. False until enough operations have ended.',
    noted: true,
    holds(_world, [count, last, limit], seen) {
      const all = records(seen)
      const most = ms(Number(limit))
      let wanted = Number(last)
      let spare = Number(last) - Number(count)
      for (let i = all.length - 1; i >= wanted - 1 && wanted > 0 && spare >= 0; i--) {
        const one = all[i]
        if (one === undefined || one.return === null) continue
        wanted--
        if (!isOk(one) || one.return - one.call >= most) spare--
      }
      return wanted === 0 && spare >= 0
    },
  },
  'an operation has just succeeded': {
    says: 'A client got its answer at this instant.',
    holds: (world, _args, seen) => records(seen).some((one) => one.return === world.now && isOk(one)),
  },
  'message NUMBER from SERVER to SERVER is in flight': {
    says: 'Each link counts its messages from 1.',
    holds: (world, [n, from, to]) => world.flights().some(({ id }) => id === `${from}>${to}#${n}`),
  },
  'the servers have sent NUMBER to NUMBER messages': {
    says: 'Counts the messages between servers since the start.',
    holds: (world, [least, most]) => sentBy(world) >= Number(least) && sentBy(world) <= Number(most),
  },
  'NUMBER of the disks take NUMBER ms': {
    says: 'Exactly this many servers have a disk with this fixed sync time.',
    noted: true,
    holds: (world, [count, time]) =>
      world.ids('server').filter((id) => {
        const { sync } = world.ownDisk(id) ?? world.disk
        return sync.type === 'constant' && sync.value === ms(Number(time))
      }).length === Number(count),
  },
  'reads are WORD': {
    says: 'The setting `readMode` has this value.',
    words: READ_MODES,
    noted: true,
    holds: ({ config }, [mode]) => config.readMode === mode,
  },
  'the servers have their default settings': {
    says: 'Only the clients’ two settings may differ from the defaults.',
    noted: true,
    holds: ({ config }) =>
      Object.entries(DEFAULT_CONFIG).every(
        ([key, value]) => /^(client|mistakes)/.test(key) || config[key as keyof typeof config] === value,
      ),
  },
})
