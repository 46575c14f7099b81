import { HANDLED, monitor, type ProcessId, type World } from '../../../kit/index.ts'
import type { ProgramState, RunningProgram } from '../../../kit/programs.ts'
import type { Workbench } from '../types.ts'

export const ownInvariant = monitor<Workbench>({
  name: 'Own Invariant',
  says: 'Each function that the program gives to invariant() returns true for the states of the running servers.',
  source: 'the program',
  on: [...HANDLED, 'crashed'],
  watch(_memory, event, world) {
    const servers = world.ids('server')
    if (!('process' in event) || !servers.includes(event.process)) return null
    const running = runningIn(world)
    const failure = running[0]?.program.judge(running.map(({ id, self }) => [id, self])) ?? null
    if (failure === null) return null
    const { kind, line, text } = failure
    const what = kind === 'invariant' ? 'is false' : kind === 'misuse' ? 'cannot be tested' : `fails (${kind})`
    const down = kind === 'TypeError' && running.length < servers.length ? '; a server that is down has no state' : ''
    return {
      text: `the invariant on line ${line} ${what}${text === '' ? '' : `: ${text}`}${down}`,
      nodes: [event.process],
      inProgram: { line, note: `This invariant ${what}`, isGrowth: false },
    }
  },
})

/** The servers whose programs run. */
export function runningIn(world: World<Workbench>): { id: ProcessId; program: RunningProgram; self: ProgramState }[] {
  return world.ids('server').flatMap((id) => {
    const state = world.state(id)
    if (state?.kind !== 'server' || state.program === null || state.self === null) return []
    return [{ id, program: state.program, self: state.self }]
  })
}
