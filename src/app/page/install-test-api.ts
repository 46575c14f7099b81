import { actions } from '../core/actions.ts'
import { CALLS, type TestCalls } from '../core/test-api.ts'

export function installTestApi(ready: Promise<void>): void {
  const call =
    (name: keyof TestCalls) =>
    async (...given: unknown[]): Promise<unknown> => {
      if (name !== 'settled' && name !== 'addressProblems') actions.endWelcome()
      const { calls } = await import('./test-calls.ts')
      return await (calls[name] as (...given: unknown[]) => Promise<unknown>)(...given)
    }
  Object.assign(window, { netsplit: { ready, ...Object.fromEntries(CALLS.map((name) => [name, call(name)])) } })
}
