import { who, whoAll } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes, MessageId, ProcessId } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import { listOf } from '../narration/list-of.ts'
import { type Click, clicksIn, serversIn, targetsOf } from '../what-if/actions.ts'

/** An event that the reader can move to another time. */
export type Movable =
  /** The commands of one click. `first` is the index of the first. */
  { type: 'action'; first: number } | { type: 'arrival'; id: MessageId; sentAt: Micros }

/** A movable event, with its place and its words in a diagram. */
export interface Handle {
  /** The same wherever the handle is moved. */
  key: string
  movable: Movable
  at: Micros
  /** The processes that it concerns. It lies on the first of their lanes that is drawn. */
  on: readonly ProcessId[]
  /** What it moves: `Crash of n1`. */
  name: string
  /** The word on the handle: `crash`. */
  word: string
}

type AnyCommand = Command<LabTypes>

/** The faults, repairs and requests of a run. Changes of settings have no lane, and so no handle. */
export function actionHandles(lab: AnyLab, run: Run<LabTypes>): Handle[] {
  const joined = run.commands.flatMap(({ command }) => (command.type === 'join' ? command.process : []))
  const servers = serversIn({ processes: [...run.setup.processes, ...joined] })
  const counts = new Map<string, number>()
  return clicksIn(run).flatMap((click) => {
    const words = wordsOf(lab, click, servers)
    if (words === null) return []
    // Equal actions cannot pass each other.
    const count = (counts.get(words.name) ?? 0) + 1
    counts.set(words.name, count)
    return { key: `${words.name} ${count}`, movable: { type: 'action', first: click.first }, at: click.at, ...words }
  })
}

export interface Arrival {
  id: MessageId
  label: string
  from: ProcessId
  to: ProcessId
  sentAt: Micros
  endedAt: Micros
}

export const arrivalHandle = ({ id, label, from, to, sentAt, endedAt }: Arrival): Handle => ({
  key: id,
  movable: { type: 'arrival', id, sentAt },
  at: endedAt,
  on: [to],
  name: `Arrival of “${label}” from ${who(from)} at ${who(to)}`,
  word: 'arrival',
})

/** The word on the handle, and how its name begins. */
const FAULT_WORDS: Partial<Record<AnyCommand['type'], readonly [string, string]>> = {
  crash: ['crash', 'Crash of'],
  restart: ['restart', 'Restart of'],
  pause: ['pause', 'Pause of'],
  stall: ['stall', 'Stall of'],
  resume: ['resume', 'End of the pause of'],
  wipe: ['wipe', 'Wipe of'],
  slow: ['speed', 'Change of the speed of'],
  clock: ['clock', 'Change of the clock of'],
  disk: ['disk', 'Change of the disk of'],
  fire: ['timeout', 'Timeout of'],
}

/** A longer request does not fit on its handle. */
const LONGEST_WORD = 12

const short = (text: string, otherwise: string): string => (text.length <= LONGEST_WORD ? text : otherwise)

type Words = Pick<Handle, 'on' | 'name' | 'word'>

function wordsOf(lab: AnyLab, { group }: Click, servers: readonly ProcessId[]): Words | null {
  // A request may follow the commands that make room for it, such as a new client.
  const command = group.findLast(({ type }) => type === 'invoke' || type === 'act') ?? group[0]
  if (command === undefined) return null
  switch (command.type) {
    case 'invoke': {
      const text = lab.operationText(command.operation)
      return { on: [command.client], name: `${who(command.client)}’s request “${text}”`, word: short(text, 'request') }
    }
    case 'act': {
      const deed = lab.actionText?.(command.action, command.process) ?? `told ${who(command.process)} to act`
      const { type } = command.action
      return { on: [command.process], name: `Action “${deed}”`, word: /^[a-z]+$/.test(type) ? type : 'action' }
    }
    case 'cut':
    case 'mend': {
      const hit = targetsOf({ type: 'cut', links: command.links }, servers)
      const on = [...new Set([...hit, ...command.links.map(({ from }) => from)])]
      const what = hit.length > 0 && hit.length < servers.length ? listOf(whoAll(hit)) : 'the network'
      return command.type === 'cut'
        ? { on, name: `Cut of ${what}`, word: 'cut' }
        : { on, name: `Heal of ${what}`, word: 'heal' }
    }
    case 'link': {
      const on = [command.link.from, command.link.to]
      return { on, name: `Change of the link between ${listOf(whoAll(on))}`, word: 'link' }
    }
    case 'join':
      return { on: [command.process.id], name: `Join of ${who(command.process.id)}`, word: 'join' }
    default: {
      const [word, name] = FAULT_WORDS[command.type] ?? []
      const on = group.flatMap((one) => (one.type === command.type && 'process' in one && one.process) || [])
      const ids = on.filter((id) => typeof id === 'string')
      return word === undefined || ids.length === 0 ? null : { on: ids, name: `${name} ${listOf(whoAll(ids))}`, word }
    }
  }
}
