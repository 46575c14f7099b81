import type { SearchModel, SmallSetup } from '../../../../kit/index.ts'
import { isBarista } from '../../protocol/shop/config.ts'
import type { Shop } from '../../types.ts'
import { chargedOnce, nothingLeftOver, toldAfterAll } from './saga-monitors.ts'

/** The desk has just asked for the votes on one order. */
const ONE_ORDER: SmallSetup<Shop> = {
  servers: 1,
  config: { layout: 'shop', commit: 'twoPhase', guests: 0 },
  opening: [
    'rest',
    { type: 'invoke', client: 'c1', operation: { type: 'order', drink: 'espresso' } },
    'rest',
    { type: 'fire', process: 'till', timer: 'work c1-1' },
    'rest',
    { type: 'fire', process: 'b1', timer: 'make' },
    { until: 'Prepare' },
  ],
  bounds: {},
}

const DECIDED = [...(ONE_ORDER.opening ?? []), { until: 'Decision' } as const]

const FOR_MISTAKE: Readonly<Record<string, Partial<SmallSetup<Shop>>>> = {
  giveUpWaiting: { opening: DECIDED, bounds: { timeouts: 2 } },
  secondCoordinator: { opening: DECIDED, bounds: { timeouts: 2 } },
  voteBeforeDisk: { bounds: { crashes: 1 } },
  decideBeforeDisk: { bounds: { crashes: 1 } },
}

const SAGA_MONITORS = [chargedOnce, nothingLeftOver, toldAfterAll].map(({ name }) => name)
/** Timers that stand for the time that some work takes. */
const WORK = ['work', 'make', 'fetch']

export const model: SearchModel<Shop> = {
  refusal: ({ layout, commit }) =>
    layout === 'shop' && commit === 'twoPhase'
      ? null
      : 'Of the transactions, only two-phase commit can be searched. Use a hunt for sagas and isolation levels.',
  small(_config, mistake) {
    if (mistake === null) return ONE_ORDER
    const own = FOR_MISTAKE[mistake]
    // The other mistakes belong to sagas and to the database, which are refused.
    return own === undefined ? { servers: 1, bounds: {} } : { ...ONE_ORDER, ...own }
  },
  goals: () => ['till has committed and stock has aborted', 'everything is locked and desk is down'],
  timedPredicates: ['everything has been locked for NUMBER seconds', 'the bar makes at least NUMBER drinks a second'],
  requestText: () => 'a customer orders an espresso',
  requests: (_world, _n, _idle, clients) =>
    clients.map((client) => ({ type: 'invoke', client, operation: { type: 'order', drink: 'espresso' } })),
  witnesses: () =>
    [true, false].map((commit) => ({
      says: commit ? 'a participant commits' : 'a participant aborts',
      on: ['noted'],
      happens: (event) => event.type === 'noted' && event.note.type === 'finished' && event.note.commit === commit,
    })),
  unchecked: (monitor) => (SAGA_MONITORS.includes(monitor) ? 'it is about sagas' : null),
  timerKind: (timer) => (timer === 'visit' ? 'never' : WORK.includes(timer.split(' ')[0] ?? '') ? 'work' : 'timeout'),
  mayCrash: (id) => !isBarista(id),
  notVaried: () => ['crashes of baristas', 'guests who come by themselves'],
  // Times are kept only for the stage. Without the timer `visit`, a draw only sets that timer.
  unexplored: () => null,
  key: (state, synced) =>
    state.kind === 'service' || state.kind === 'desk'
      ? { ...state, unsynced: state.unsynced.map((one) => ({ ...one, write: one.write - synced })) }
      : state,
}
