import { fromVersion } from '../../../kit/index.ts'

export const since2 = {
  /** `return a, b` returns `b`. Version 1 returns `a`. */
  returnsLastOperand: fromVersion(2),
  /** A message that is nested too deeply is refused. Version 1 has no limit but the platform's stack. */
  limitsNesting: fromVersion(2),
}
