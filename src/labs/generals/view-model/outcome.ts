import type { GeneralsView } from './view-types.ts'

/** The condition at which a rerun of the generals has its result, so that the page pauses there. */
export function untilOutcome({ armies, council }: GeneralsView): { until?: string } {
  if (armies !== null) return { until: 'both armies attack or one army attacks alone or no army attacks' }
  return council === null ? {} : { until: 'the loyal lieutenants agree or the loyal lieutenants disagree' }
}
