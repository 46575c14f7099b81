import { seconds } from '../../../kit/index.ts'
import { ask, awaitFlights, type Driven, type ReadBack, type ToldWrite } from '../../../kit/testing/read-back.ts'
import type { Outcome, Request } from '../protocol/requests.ts'
import { FIRST_UPDATES } from '../scripting/topics.ts'
import type { Crdt } from '../types.ts'
import { savedBy, valueOf } from './values.ts'

type Run = Driven<Crdt>

const shown = ({ world }: Run, device: string): string => valueOf(savedBy(world, device), world.config)

/** The oracle types letters that nobody else does, and each only once. */
const LETTER = /[\u4e00-\u9fff]/gu

const OWN_KEY = /^v1\d\d$|[\u4e00-\u9fff]/

/** Each update that a device took or may have taken, whether from its owner's request or on the device itself. */
function updatesOf({ actions = [], operations, world }: Run) {
  const direct = actions.map(({ process, action, seq }) => ({
    what: action as Request,
    told: { operation: null, client: `c${process.slice(1)}`, begun: seq, confirmed: seq + 1 },
  }))
  const asked = operations.flatMap(({ id, client, what, outcome, callSeq, returnSeq }) => {
    const { type } = (outcome ?? { type: 'unknown' }) as Outcome
    const confirmed = type === 'saved' ? (returnSeq ?? Infinity) : Infinity
    return type === 'refused'
      ? []
      : { what: what as Request, told: { operation: id, client, begun: callSeq, confirmed } }
  })
  // The sandbox's first actions have no event lines, so their outcome counts as unknown.
  const first = FIRST_UPDATES[world.config.data].flatMap((one) =>
    one.type === 'act'
      ? { what: one.action as Request, told: { operation: null, client: '', begun: 0, confirmed: Infinity } }
      : [],
  )
  return [...first, ...direct, ...asked]
}

function requestFor(run: Run, device: string, pick: <T>(items: readonly T[]) => T, value: string): Request {
  const number = Number(value.slice(1))
  const removes = pick([true, false, false, false])
  switch (run.world.config.data) {
    case 'counter': {
      // Distinct powers of two can be told apart in their sum.
      const made = updatesOf(run).filter(({ what }) => what.type === 'count' && Math.abs(what.by) > 4).length
      return { type: 'count', by: (removes ? -512 : 512) / 2 ** Math.min(made, 9) }
    }
    case 'set': {
      const item = pick(shown(run, device).split(', '))
      return removes && item ? { type: 'remove', item } : { type: 'add', item: value }
    }
    case 'map': {
      const keys = savedBy(run.world, device).writes.map(({ key }) => key)
      if (removes && keys.length > 0) return { type: 'delete', key: pick(keys) }
      return { type: 'write', key: pick(['title', 'time', value, value]), value }
    }
    case 'text': {
      const text = Array.from(shown(run, device))
      const at = text.findLastIndex((char) => char.match(LETTER))
      // The device ignores `erases`. It reminds the oracle which letter it has erased.
      if (removes && at >= 0) return { type: 'edit', at, remove: 1, insert: '', erases: text[at] } as Request
      return { type: 'edit', at: pick([0, text.length]), remove: 0, insert: String.fromCodePoint(0x4e00 + number) }
    }
  }
}

/** Whether every way to reach the count includes this update, or none does. Null if both are possible. */
function isCounted(run: Run, count: number, begun: number): boolean | null {
  let sums = new Set([run.world.config.tickets])
  const counts = updatesOf(run).flatMap(({ what, told }) => (what.type === 'count' ? { by: what.by, ...told } : []))
  const own = counts.find((one) => one.begun === begun)?.by ?? 0
  for (const { by } of counts.filter((one) => one.begun !== begun))
    sums = new Set([...sums].flatMap((sum) => [sum, sum + by]))
  return sums.has(count) === sums.has(count - own) ? null : sums.has(count - own)
}

export const readBack: ReadBack<Crdt> = {
  write(run, random, value) {
    const process = random.pick(run.world.ids('server'))
    if (random.int(3) === 0) run.apply({ type: 'act', process, action: { type: 'offline' } })
    const what = requestFor(run, process, (items) => random.pick(items), value)
    const isDirect = what.type === 'count' || what.type === 'edit' || what.type === 'add' || what.type === 'remove'
    if (isDirect && (random.int(2) === 0 || (what.type === 'edit' && what.remove > 0)))
      run.apply({ type: 'act', process, action: what })
    else run.apply({ type: 'invoke', client: `c${process.slice(1)}`, operation: what })
  },
  told(run) {
    const updates = updatesOf(run)
    const letters = updates.flatMap(({ what }) => (what.type === 'edit' && what.insert.match(LETTER)) || [])
    return updates.flatMap(({ what, told }): ToldWrite | ToldWrite[] => {
      if (what.type === 'count') return Math.abs(what.by) > 4 ? { ...told, key: `${told.begun}`, value: 'counted' } : []
      if ('item' in what) return { ...told, key: what.item, value: what.type === 'add' ? what.item : null }
      if (what.type === 'write' || what.type === 'delete')
        return { ...told, key: what.key, value: what.type === 'write' ? what.value : null }
      if (what.type !== 'edit' && what.type !== 'keystroke') return []
      if (letters.includes(what.insert)) return { ...told, key: what.insert, value: what.insert }
      if ('erases' in what) return { ...told, key: what.erases as string, value: null }
      // Any letter may have been in the place that somebody else has erased.
      const erases = what.type === 'edit' ? what.remove > 0 : what.insert === ''
      return erases ? letters.map((key) => ({ ...told, key, value: null, confirmed: Infinity })) : []
    })
  },
  /** An update replaces only what its device had seen, and a client cannot always know that. */
  replaces(later, earlier, usual, { commands }) {
    const device = `n${later.client.slice(1)}`
    const hasCrashed = commands.some(({ command }) => command.type === 'crash' && command.process === device)
    const isShared = !OWN_KEY.test(later.key)
    // A write survives a later deletion that has not seen it. The oracle deletes its own keys only where they show.
    if (isShared && earlier.value === null && later.value !== null && later.client !== earlier.client) return 'maybe'
    const hasSeen = !isShared || (later.client === earlier.client && !hasCrashed)
    return usual === 'yes' && !hasSeen ? 'maybe' : usual
  },
  settle(run) {
    const ids = run.world.ids('server')
    for (const process of ids) run.apply({ type: 'act', process, action: { type: 'online' } })
    awaitFlights(run)
    for (let round = 0; round < 3; round++) {
      for (const process of ids)
        for (const peer of ids)
          if (peer !== process) run.apply({ type: 'act', process, action: { type: 'synchronise', peer } })
      run.wait(seconds(1))
    }
  },
  read(run, key) {
    const ids = run.world.ids('server')
    const values = [...new Set(ids.map((id) => shown(run, id)))]
    switch (run.world.config.data) {
      case 'counter': {
        const isIn = values.length === 1 ? isCounted(run, Number(values[0]), Number(key)) : null
        return isIn === null ? null : isIn ? ['counted'] : []
      }
      case 'map': {
        const answers = ids.map((id) => ask(run, `c${id.slice(1)}`, { type: 'read', key }, seconds(1)))
        return answers.every((one) => one?.type === 'read') ? [...new Set(answers.flatMap((one) => one.values))] : null
      }
      case 'set':
        return values.some((list) => list.split(', ').includes(key)) ? [key] : []
      case 'text':
        return values.some((text) => text.includes(key)) ? [key] : []
    }
  },
}
