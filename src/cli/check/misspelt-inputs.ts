import { isSlipOf } from '../../base/did-you-mean.ts'
import type { Scenario } from '../../files/scenario/scenario.ts'

const COMMON_INPUTS = ['picture', 'drawn', 'record', 'followed', 'client', 'key', 'value']

/** Warnings about the names in the steps' `inputs`. Labs do not declare theirs, so an unknown name may be right. */
export const misspeltInputs = ({ source }: Scenario): string[] =>
  (source?.steps ?? []).flatMap(({ inputs = {} }, i) =>
    Object.keys(inputs).flatMap((name) => {
      const meant = COMMON_INPUTS.find((common) => name !== common && isSlipOf(name, common))
      return meant === undefined ? [] : `steps[${i}].inputs: found “${name}”; did you mean ${meant}?`
    }),
  )
