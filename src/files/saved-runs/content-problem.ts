import { parseCondition } from '../../features/conditions/condition.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { clausesOf } from '../../features/conditions/expectation.ts'
import { serverCountProblem } from '../../features/definition/setup.ts'
import { firstProblem } from '../shape/first-problem.ts'
import { configProblem } from './commands/config-problem.ts'
import type { SharedData } from './shape.ts'
import type { SharedPlan } from './shared-run.ts'
import { layoutProblem } from '../../features/sites/plan-problem.ts'
import type { Sited } from '../../features/sites/sites.ts'

type Commands = NonNullable<SharedData['commands']>
type OtherRun = Partial<NonNullable<SharedData['beside']>>
type Planned = Pick<SharedPlan, 'script' | 'expectations'>

/** Lab-specific validation that the schema cannot do. */
export function contentProblem(lab: AnyLab, besideLab: AnyLab, data: SharedData): string | null {
  const { setup, commands = [], scenario, fired = [], branches = [], beside } = data
  return (
    setupProblem(lab, setup) ??
    commandsProblem(lab, commands) ??
    (scenario !== undefined && 'script' in scenario ? planProblem(lab, scenario as Planned) : null) ??
    firstProblem(stillsOf(data), ({ other }, i) =>
      other ? otherProblem(lab, other, [], `scenario.stills[${i}].other`) : null,
    ) ??
    firedProblem(fired) ??
    branchesProblem(lab, branches, commands) ??
    (beside === undefined ? null : otherProblem(besideLab, beside, commands, 'beside'))
  )
}

export const stillsOf = ({ scenario }: SharedData) => (scenario && 'script' in scenario && scenario.stills) || []

/** A run that may share its first commands with those that are `shown`: a branch, a compared run or that of a still. */
function otherProblem(lab: AnyLab, other: OtherRun, shown: Commands, place: string): string | null {
  const { setup, shares = 0, commands = [], fired = [], expectations = [], script = [] } = other
  if (shares > shown.length) return `${place}.shares: expected at most ${shown.length}, found ${shares}`
  const problem =
    (setup === undefined ? null : setupProblem(lab, setup)) ??
    commandsProblem(lab, [...shown.slice(0, shares), ...commands], shares) ??
    planProblem(lab, { script, expectations } as Planned) ??
    firedProblem(fired)
  return problem === null ? null : `${place}.${problem}`
}

function branchesProblem(lab: AnyLab, branches: NonNullable<SharedData['branches']>, shown: Commands): string | null {
  const ids = new Set(branches.map(({ id }) => id))
  if (ids.size < branches.length) return 'branches: two of them have the same id'
  return firstProblem(branches, (branch, i) => otherProblem(lab, branch, shown, `branches[${i}]`))
}

/** Skips the first `known` commands, which were already checked. Indices in errors exclude them. */
function commandsProblem(lab: AnyLab, commands: Commands, known = 0): string | null {
  return firstProblem(commands, ({ at, command }, i) => {
    if (i < known) return null
    const place = `commands[${i - known}]`
    if (at < (commands[i - 1]?.at ?? 0)) return `${place}.at: lies before the command above it; time does not go back`
    return command.type === 'configure' ? configProblem(lab, command.config, `${place}.command.config`) : null
  })
}

const firedProblem = (fired: NonNullable<SharedData['fired']>): string | null =>
  firstProblem(fired, ({ index }, i) =>
    index === i ? null : `fired[${i}].index: expected ${i}, for parts come true one after the other, found ${index}`,
  )

const setupProblem = (lab: AnyLab, setup: SharedData['setup']): string | null =>
  configProblem(lab, setup.config ?? {}, 'setup.config') ??
  processesProblem(lab, setup) ??
  layoutProblem(lab, { processes: [], ...setup } as Sited, { ...lab.defaults.config, ...setup.config })

function processesProblem(lab: AnyLab, { processes, servers, config }: SharedData['setup']): string | null {
  if (processes === undefined) {
    const problem = serverCountProblem(lab, servers ?? lab.defaults.servers, { ...lab.defaults.config, ...config })
    return problem === null ? null : `setup.servers: ${problem}`
  }
  if (processes.length === 0) return 'setup.processes: expected at least one'
  const ids = new Set<string>()
  for (const [i, { id, role }] of processes.entries()) {
    if (ids.has(id)) return `setup.processes[${i}].id: there is a process called ${id} already`
    if (!Object.hasOwn(lab.protocol.roles, role))
      return `setup.processes[${i}].role: expected one of ${Object.keys(lab.protocol.roles).join(', ')}, found “${role}”`
    ids.add(id)
  }
  return null
}

function planProblem(lab: AnyLab, { script, expectations }: Planned): string | null {
  const said = [
    ...script.flatMap(({ when, unless }) => [when ?? [], unless ?? []].flat()),
    ...expectations.flatMap(({ claim }) => clausesOf(claim).map(({ condition }) => condition)),
  ]
  return firstProblem(said, (condition) => {
    const read = parseCondition(lab, condition)
    return read.ok ? null : `scenario: ${read.error}`
  })
}
