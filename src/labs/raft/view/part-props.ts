import type { WorldView } from '../../../kit/index.ts'
import type { RaftView } from '../view-model/view-types.ts'
import type { RaftLayout, Sizes } from './stage/layout.ts'

/** The moment that a part of the stage draws. */
export interface Moment {
  view: RaftView
  world: WorldView
}

export type PartProps<Layout = RaftLayout> = Moment & { layout: Layout }

/** For the parts above and below the bridge, which need only its measures. */
export type BridgeProps = Moment & { sizes: Sizes }
