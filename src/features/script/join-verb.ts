import type { LabTypes } from '../../kernel/types.ts'
import type { Verb } from '../definition/parts/verb.ts'

/** The verb `join: n6`, which starts a new server. `says` describes its effect in this lab, whose names are like `example`. */
export function joinVerb<T extends LabTypes>(says: string, example = 'n6'): Verb<T> {
  return {
    name: 'join',
    says,
    example: { join: example },
    read(value, _options, world) {
      if (value[0] !== example[0] || !/^.\d+$/.test(value))
        return { error: `expected a name such as “${example}”, found “${value}”` }
      if (world.has(value)) return { error: `there is already a server called ${value}` }
      return { command: { type: 'join', process: { id: value, role: 'server' } } }
    },
  }
}
