import { BaseSequencer, type TestSpecification } from 'vitest/node'

const isSweep = ({ moduleId }: TestSpecification): boolean => /\/src\/tests\/(labs|verdicts|practice)\//.test(moduleId)

/**
 * In a fresh clone Vitest starts with the largest files. The sweeps over all labs are short files that take the longest,
 * and one that starts last leaves the other cores idle.
 */
export class SweepsFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- the sequencer's method, not an array's
    return (await super.sort(files)).toSorted((a, b) => Number(isSweep(b)) - Number(isSweep(a)))
  }
}
