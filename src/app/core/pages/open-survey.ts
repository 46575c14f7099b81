import { features } from '../features.ts'
import { willOpen } from '../open/pending.ts'

/** Opens *Many runs* with the settings on the stage. `name` is `gossip/rounds`; without it, the run decides. */
export const openSurvey = (name?: string): void => willOpen(features.openSurvey(name))
