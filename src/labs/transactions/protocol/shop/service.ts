import type { Env, Process, ProcessId, WriteId } from '../../../../kit/index.ts'
import { since3 } from '../../legacy/versions.ts'
import * as bar from './bar.ts'
import { added, blocking, initialBooks, write } from './books.ts'
import { finishStep, onCommand } from './saga/commands.ts'
import { nextNumber, onTaken, relay, sendUnsent } from './saga/outbox.ts'
import * as participant from './two-phase/participant.ts'
import * as shelf from './shelf.ts'
import type { ServiceState, Task } from './state.ts'
import { change, nextTask, taskOf } from './tasks.ts'
import type { Shop } from '../../types.ts'
import { onUndo } from './saga/compensation.ts'

/** Till, stock, bar or shelf: a small store with transactions of its own. */
export const service: Process<Shop, ServiceState> = {
  start(durable, env) {
    const books = durable?.kind === 'service' ? durable : initialBooks(env)
    if (durable === null) env.persist(books)
    const tasks = Object.values(books.prepared).map((work): Task => ({ ...work, state: 'prepared', asks: 0 }))
    const self: ServiceState = {
      kind: 'service',
      books,
      tasks,
      cups: books.cups,
      assigned: {},
      unsynced: [],
      unsent: [],
      votes: tasks.map(({ order }) => ({ order, at: env.elapsed() })),
      madeAt: [],
    }
    for (const { order } of tasks) participant.awaitDecision(order, env)
    for (const offer of Object.values(books.offers)) shelf.wait(offer, env)
    relay(self, env)
    startReadyWork(self, env)
    return self
  },

  receive(self, from, message, env) {
    onMessage(self, from, message, env)
    startReadyWork(self, env)
  },

  expire(self, timer, env) {
    const [what = '', name = ''] = timer.split(' ')
    onTimer(self, what, name, env)
    startReadyWork(self, env)
  },

  synced: reportWrites,

  // The machine outlives the process, and finishes its writes.
  killed(self, env) {
    if (since3.reportsKeptWrites(env)) reportWrites(self, Infinity, env)
  },

  act(self, action, env) {
    if (action.type !== 'block') return
    write(self, { rows: added(self.books.rows, blocking(action.customer)) }, [], env)
  },

  copy: (self) => ({ ...self }),
}

function reportWrites(self: ServiceState, written: WriteId, env: Env<Shop>): void {
  const isSynced = ({ write: number }: ServiceState['unsynced'][number]): boolean => number <= written
  for (const { notes } of self.unsynced.filter(isSynced)) for (const note of notes) env.note(note)
  self.unsynced = self.unsynced.filter((entry) => !isSynced(entry))
}

function onMessage(self: ServiceState, from: ProcessId, message: Shop['message'], env: Env<Shop>): void {
  switch (message.type) {
    case 'Do':
      return participant.onDo(self, message, env)
    case 'Prepare':
      return participant.onPrepare(self, message.order, env)
    case 'Decision':
      return participant.onDecision(self, message.order, message.commit, env)
    case 'Inquire':
      return participant.onInquire(self, from, message.order, env)
    case 'Command':
      return message.undo ? onUndo(self, message, env) : onCommand(self, message, env)
    case 'Cup':
      return bar.onCup(self, message, message.number, env)
    case 'Taken':
      return onTaken(self, message.number, env)
    case 'Made':
      return bar.onMade(self, from, message.order, message.works, env)
    case 'Thanks':
      return shelf.clear(self, message.order, true, env)
    default:
  }
}

function onTimer(self: ServiceState, what: string, name: string, env: Env<Shop>): void {
  const task = taskOf(self, name)
  const offer = self.books.offers[name]
  if (what === 'work' && task !== undefined) finish(self, task, null, env)
  else if (what === 'idle') participant.onIdle(self, name, env)
  else if (what === 'doubt') participant.onDoubt(self, name, env)
  else if (what === 'hand') bar.onTimeout(self, name, env)
  else if (what === 'pickup') shelf.clear(self, name, false, env)
  else if (what === 'call' && offer !== undefined) shelf.call(offer, env)
  else if (what === 'relay') relay(self, env)
  else if (what === 'post') sendUnsent(self, env)
}

/** Starts any work that the last event unblocked. */
function startReadyWork(self: ServiceState, env: Env<Shop>): void {
  for (let task = nextTask(self, env.self); task !== undefined; task = nextTask(self, env.self)) begin(self, task, env)
  if (env.self !== 'bar') return
  for (const task of self.tasks.filter(({ state }) => state === 'works')) {
    const cup = self.cups[task.order]
    if (cup?.state === 'made' || cup?.state === 'failed')
      finish(self, task, cup.state === 'failed' ? bar.BROKEN : null, env)
  }
  bar.assignCups(self, env)
}

function begin(self: ServiceState, task: Task, env: Env<Shop>): void {
  change(self, task.order, { state: 'works' })
  if (env.self === 'bar') bar.queue(self, task)
  else if (env.self === 'till') env.setTimer(`work ${task.order}`, env.config.payTime)
  else if (fetchesMilk(task, env)) {
    change(self, task.order, { number: nextNumber(self) })
    env.setTimer(`work ${task.order}`, env.config.milkTime)
  } else finish(self, task, null, env)
}

/** Such a transaction numbers its outbox row first, and takes the beans only as it commits. */
const fetchesMilk = ({ drink }: Task, { self, config }: Env<Shop>): boolean =>
  self === 'stock' && config.commit === 'saga' && drink === 'latte' && config.milkTime > 0

/** Ends the work on an order. `why` is the reason if it failed. */
function finish(self: ServiceState, task: Task, why: string | null, env: Env<Shop>): void {
  if (env.config.commit === 'saga') finishStep(self, task, env)
  else participant.finishWork(self, task, why, env)
}
