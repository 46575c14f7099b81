import type { Selection } from './select.ts'

const filesOf = (kind: string, { length }: readonly string[]): string[] =>
  length === 0 ? [] : [`${length} ${length === 1 ? 'file' : 'files'} of ${kind}`]

/** Says what a check of these parts leaves out, and how to run it. */
export function describeLeftOut(selection: Selection, parts: readonly string[], paths: readonly string[]): string {
  const { isOnlyDocs, isOnlyWords, otherLabsCases, quickTests, slowTests, ownSpecs, specs } = selection
  const taken = new Set([...quickTests, ...slowTests, ...specs])
  const others = (ending: string): string[] => paths.filter((path) => path.endsWith(ending) && !taken.has(path))
  const unaffected = [
    ...filesOf(
      'unit tests',
      others('.test.ts').filter((path) => !path.endsWith('.timed.test.ts')),
    ),
    ...filesOf(
      'page tests',
      others('.spec.ts').filter((path) => path.startsWith('e2e/')),
    ),
    ...(otherLabsCases === undefined ? [] : ['the other labs’ cases in sweeps']),
    ...(isOnlyDocs ? ['types, lint and the build'] : []),
  ]
  const slow = slowTests.filter((test) => !quickTests.includes(test))
  const otherSpecs = specs.filter((spec) => !ownSpecs.includes(spec))
  const later = [
    ...(parts.includes('long') ? [] : filesOf('slow tests and sweeps', slow)),
    ...(parts.includes('page') ? [] : filesOf('page tests', otherSpecs)),
    ...(parts.includes('package') || !isOnlyWords ? [] : ['the script budget, the check of old browsers']),
    ...(parts.includes('package') || isOnlyDocs ? [] : ['the package, unused code and the lint rules that need types']),
  ]
  return [
    `Left out as unaffected: ${unaffected.join(', ') || 'nothing'}.`,
    ...(later.length === 0 ? [] : [`Left out although it can be affected (--all runs it): ${later.join(', ')}.`]),
  ].join('\n')
}
