import { byPattern, type Meaning, type Predicate, SECOND, type World } from '../../../../kit/index.ts'
import { since3 } from '../../legacy/versions.ts'
import { SERVICES } from '../../protocol/shop/config.ts'
import type { Step } from '../../protocol/shop/steps.ts'
import type { Shop } from '../../types.ts'
import {
  baristaOf,
  booksInMemory,
  booksOf,
  customerOf,
  deskOf,
  preparedByAll,
  preparedAt,
  serviceOf,
  throughputOf,
} from '../../view-model/shop/states.ts'

const booksSeen: typeof booksOf = (world, id) => (since3.waitsForDisk(world) ? booksOf : booksInMemory)(world, id)
const rowSeen = (world: World<Shop>, id: string, row: string): number => booksSeen(world, id)?.rows[row] ?? 0

/** A number in the books of a service. */
const counted = (says: string, service: string, row: string): Meaning<Shop> => ({
  says,
  holds: (world, [count]) => rowSeen(world, service, row) === Number(count),
})

/** The conditions that shop scenarios can use. */
export const predicates: readonly Predicate<Shop>[] = byPattern({
  'OPERATION was served': {
    says: 'The customer has the drink.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'served',
  },
  'OPERATION was refused': {
    says: 'The customer was told that there is no coffee, and has paid nothing.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'sorry',
  },
  'the order of CLIENT is at WORD': {
    says: 'The step that the desk has asked for: pay, enqueue, make, deliver.',
    words: ['pay', 'enqueue', 'make', 'deliver'],
    holds: (world, [customer, step]) => stepOf(world, customer) === step,
  },
  'SERVER has voted yes': {
    says: 'Its vote is on disk. It keeps its lock until it has a decision.',
    holds: (world, [id]) => preparedAt(world, id, booksSeen).length > 0,
  },
  'SERVER tells SERVER the decision': {
    says: 'A commit or an abort is on its way from the first to the second.',
    holds: (world, [sender, receiver]) =>
      world
        .flights()
        .some(({ from, to, message }) => from === sender && to === receiver && message.type === 'Decision'),
  },
  'SERVER votes': {
    says: 'It is going to say yes, though its disk may not have the vote yet.',
    holds: (world, [id]) => serviceOf(world, id)?.tasks.some(({ state }) => state === 'prepared') === true,
  },
  'SERVER may still say no': {
    says: 'In two-phase commit: the desk has not decided, or a participant has not voted.',
    holds: (world, [id]) => mayRefuse(world, id),
  },
  'SERVER has aborted': {
    says: 'The outcome of its last order in two-phase commit.',
    holds: (world, [id]) => booksSeen(world, id)?.ended.recent.at(-1)?.[1] === 'aborted',
  },
  'the order of CLIENT is over': {
    says: 'The customer has ordered something, and the desk has nothing more to do for it.',
    holds: (world, [customer]) =>
      deskOf(world)?.past.some((one) => one.customer === customer) === true &&
      !Object.values(deskOf(world)?.tickets ?? {}).some((one) => one.customer === customer),
  },
  'SERVER has committed': {
    says: 'The outcome of its last order in two-phase commit.',
    holds: (world, [id]) => booksSeen(world, id)?.ended.recent.at(-1)?.[1] === 'committed',
  },
  'SERVER makes a drink': {
    says: 'A barista has one in hand.',
    holds: (world, [id]) => (baristaOf(world, id)?.makes.length ?? 0) > 0,
  },
  'everything is locked': {
    says: 'Till, stock, bar and shelf have voted yes to one order and wait for its decision.',
    noted: true,
    holds: (world) => preparedByAll(world, booksSeen) !== null,
  },
  'everything has been locked for NUMBER seconds': {
    says: 'The same, and each of them has waited this long for the decision.',
    noted: true,
    holds: (world, [count]) => Number(count) > 0 && doubtOf(world) >= Number(count) * SECOND,
  },
  'the desk decides': {
    says: 'It has decided to commit, though its disk may not have it yet.',
    holds: (world) => Object.values(deskOf(world)?.tickets ?? {}).some(({ course }) => course === 'committed'),
  },
  'the desk has decided to commit': {
    says: 'The decision is on its disk, and not everybody has acknowledged it.',
    holds(world) {
      const disk = world.has('desk') ? world.durable('desk') : null
      return disk?.kind === 'desk' && Object.values(disk.tickets).some(({ course }) => course === 'committed')
    },
  },
  'CLIENT has NUMBER coins': {
    says: 'What is in the customer’s purse.',
    holds: (world, [customer, count]) =>
      customerOf(world, customer) !== null && rowSeen(world, 'till', customer) === Number(count),
  },
  'CLIENT has had NUMBER drinks': {
    says: 'Drinks handed over to the customer.',
    holds: (world, [customer, count]) => customerOf(world, customer)?.cups === Number(count),
  },
  'NUMBER baristas are on duty': {
    says: 'The setting `baristas` has this value.',
    holds: ({ config }, [count]) => config.baristas === Number(count),
  },
  'the bar makes at least NUMBER drinks a second': {
    says: 'The throughput, measured over the last five drinks.',
    noted: true,
    holds: (world, [count]) => (throughputOf(world) ?? 0) >= Number(count),
  },
  'the drawer has NUMBER coins': counted('What the till has taken.', 'till', 'drawer'),
  'the stock has NUMBER beans': counted('Each drink takes one.', 'stock', 'beans'),
  'NUMBER drinks were poured away': counted('They were made and nobody wanted them any more.', 'bar', 'poured'),
  'NUMBER drinks were written off': counted('They were made and nobody fetched them.', 'shelf', 'writtenOff'),
})

function stepOf(world: World<Shop>, customer: string): Step | null {
  const ticket = Object.values(deskOf(world)?.tickets ?? {}).find((one) => one.customer === customer)
  if (ticket?.course !== 'on') return null
  // `enqueue` also starts `make`, so both can be pending.
  return (['deliver', 'pay', 'enqueue', 'make'] as const).find((step) => ticket.steps[step] === 'asked') ?? null
}

function mayRefuse(world: World<Shop>, id: string): boolean {
  if (id !== 'desk') return booksSeen(world, id) !== null && preparedAt(world, id, booksSeen).length === 0
  const disk = world.has(id) ? world.durable(id) : null
  return (
    world.has(id) &&
    !(disk?.kind === 'desk' && Object.values(disk.tickets).some(({ course }) => course === 'committed'))
  )
}

/** The shortest time that any participant has been in doubt. */
function doubtOf(world: World<Shop>): number {
  const order = preparedByAll(world, booksSeen)
  const asks = SERVICES.map((id) => serviceOf(world, id)?.tasks.find((task) => task.order === order)?.asks ?? 0)
  return order === null ? 0 : Math.min(...asks) * world.config.voteTimeout
}
