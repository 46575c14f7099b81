import { isSlipOf } from '../base/did-you-mean.ts'
import { optionsProblem } from '../cli/options-problem.ts'

export function expectOptions(call: string, options: unknown, known: readonly string[]): void {
  const problem = optionsProblem(call, options, known)
  if (problem !== null) throw new TypeError(problem)
}

const OF_FIXTURE = ['labQuery', 'labStrict']

/** Playwright takes any name in `use`, and a project may have options of its own. So only misspellings are refused. */
export function expectFixtureOptions(call: string, options: object): void {
  for (const name of Object.keys(options)) {
    if (!/^lab/i.test(name) || OF_FIXTURE.some((own) => name.startsWith(own))) continue
    const meant = OF_FIXTURE.find((own) => isSlipOf(name, own))
    if (meant !== undefined) throw new TypeError(`${call}: unknown option “${name}”; did you mean ${meant}?`)
  }
}
