import { seconds, type World } from '../../../kit/index.ts'
import { isWhole, type SituationCheck, untrueFault } from '../../../kit/testing/situation-check.ts'
import { isBatch, LOG, MASTER, STORE } from '../protocol/config.ts'
import type { Flow } from '../types.ts'
import { hostsInForce, isExact, masterOf } from '../view-model/states.ts'

const IDS: Record<string, string> = { 'the master': MASTER, nimbus: MASTER, 'the store': STORE, 'the log': LOG }

const FAULT = /(w\d+|the master|Nimbus|the store|the log) is (down|paused|cut off)/gi

const hasBlock = (world: World<Flow>, id: string, block: number): boolean => {
  const disk = world.durable(id)
  return disk?.kind === 'worker' && disk.blocks.includes(block)
}

export const check: SituationCheck<Flow> = {
  patience: () => seconds(40),
  contradiction({ state, text, why = '' }, world) {
    const untrue = untrueFault(`${text} ${why}`, world, FAULT, (name) => IDS[name.toLowerCase()] ?? name)
    if (untrue !== null) return untrue
    if (state === 'stuck' && isWhole(world)) return 'nothing is down or cut'
    const [, block] = /every copy of block (\d+)/.exec(text) ?? []
    const reached = world.ids('server').filter((id) => world.status(id) === 'up' && !world.isCut(MASTER, id))
    if (block !== undefined && reached.some((id) => hasBlock(world, id, Number(block) - 1))) return 'a copy is in reach'
    if (state !== 'calm') return null
    if (isBatch(world.config)) {
      if (masterOf(world)?.job?.done !== true) return 'the job is not done'
      return text.includes('which is right') && !isExact(world) ? 'the result is wrong' : null
    }
    const needed = [STORE, ...Object.entries(hostsInForce(world)).flatMap(([task, id]) => (task === 'total' ? [] : id))]
    const isOver = world.now > world.config.lineEvery * 60
    return isOver || needed.every((id) => world.status(id) === 'up' && !world.isCut(id, STORE))
      ? null
      : 'no line can be done'
  },
}
