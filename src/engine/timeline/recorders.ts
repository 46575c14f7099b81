import { commonSentence } from '../../features/narration/common-story.ts'
import { MetricsRecorder } from '../metrics/metrics-recorder.ts'
import { OverviewRecorder } from '../diagram/overview.ts'

/** Optional timeline dependencies: shared narration, metrics and the overview. */
export const recorders = { commonSentence, MetricsRecorder, OverviewRecorder }

/** With `hasNames`, each story is also told with the page's names. With `isReport`, all is told with own names. */
export type Recorders = typeof recorders & { hasNames?: true; isReport?: true }

export const pageRecorders: Recorders = { ...recorders, hasNames: true }
